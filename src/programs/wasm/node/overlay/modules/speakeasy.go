// Added to github.com/bgentry/speakeasy, which HashiCorp's command-line library imports.

package speakeasy

import "errors"

func getPassword() (string, error) { return "", errors.New("there is no terminal") }
