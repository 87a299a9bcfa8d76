package epochs

import "errors"

// ErrReplaced is why a server refuses changes once its history has a successor.
var ErrReplaced = errors.New("this server was replaced")
