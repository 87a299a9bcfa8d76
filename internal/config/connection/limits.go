package connection

import (
	"fmt"
	"strconv"
)

// Set stores a provider's setting in c.Settings, or a rail's call limit in c.Limits.
func (c *Connection) Set(name, value string) (err error) {
	switch isRail := kindOf(Kinds, c.Kind) != nil; {
	case isRail && name == atOnce:
		c.Limits.AtOnce, err = parseLimit(name, value)
	case isRail && name == perSecond:
		c.Limits.PerSecond, err = parseLimit(name, value)
	default:
		c.Settings[name] = value
	}
	return err
}

func parseLimit(name, value string) (int, error) {
	n, err := strconv.Atoi(value)
	if err != nil || n < 1 || n > mostCalls {
		return 0, fmt.Errorf("%s must be a number from 1 to %d", name, mostCalls)
	}
	return n, nil
}
