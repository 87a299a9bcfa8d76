package runs

import (
	"errors"
	"slices"
)

// ErrOutdated marks a run that Open dropped for its form or shape, as after an upgrade.
var ErrOutdated = errors.New("written by another release")

// Worst sums up why runs were dropped: all damage if there is any, else ErrOutdated, else nil.
func Worst(reasons ...error) error {
	damage := slices.DeleteFunc(slices.Clone(reasons), func(err error) bool { return errors.Is(err, ErrOutdated) })
	err := errors.Join(damage...)
	if err == nil && len(damage) < len(reasons) {
		return ErrOutdated
	}
	return err
}
