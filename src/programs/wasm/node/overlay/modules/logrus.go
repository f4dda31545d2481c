// Added to versions of github.com/sirupsen/logrus that do not support wasip1.

package logrus

func isTerminal(int) bool { return false }
