/** Matches `10%` and `METRIC=25%`. */
export const TOLERANCE = /^(?:([^=]+)=)?(\d+(?:\.\d+)?(?= ?%$)|0$)(?: ?%)?$/;
