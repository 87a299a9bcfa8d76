package epochs

import "errors"

// ErrReplaced is why a server refuses changes once its history has a successor.
var ErrReplaced = errors.New("this server was replaced")

// ErrNotBackedUp reports a decision that is in the log, but that a restore would lose.
var ErrNotBackedUp = errors.New("the decision is recorded, but the continuous backup does not have it yet")
