package settings

import (
	"strconv"
	"time"

	"github.com/amends-ledger/amends/internal/network/limit"
)

const (
	// headerTimeout bounds how long a request's header may take to arrive.
	headerTimeout = 5 * time.Second
	// idleTimeout is how long a connection may be kept for the next request.
	idleTimeout = 2 * time.Minute
)

// Duration is the value of a setting that is a length of time; it was checked.
func (c *Config) Duration(name string) time.Duration {
	d, err := time.ParseDuration(c.Text(name))
	if err != nil {
		panic("amends: setting " + name + " was not validated: " + err.Error())
	}
	return d
}

// Count is the value of a setting that is a number; it was checked.
func (c *Config) Count(name string) int {
	n, err := strconv.Atoi(c.Text(name))
	if err != nil {
		panic("amends: setting " + name + " was not validated: " + err.Error())
	}
	return n
}

// Rate is the value of a setting that is a rate limit; it was checked.
func (c *Config) Rate(name string) limit.Rate {
	r, err := ParseRate(c.Text(name))
	if err != nil {
		panic("amends: setting " + name + " was not validated: " + err.Error())
	}
	return r
}

// Rates are the limits of requests.
func (c *Config) Rates() limit.Config {
	all := limit.Config{
		Person: c.Rate("limits.person"), System: c.Rate("limits.system"), Merchant: c.Rate("limits.merchant"), Failed: c.Rate("limits.failed_tokens"),
		Routes: map[string]limit.Rate{},
	}
	for operation, r := range limit.Defaults.Routes {
		all.Routes[operation] = r
	}
	for operation, r := range c.File.Routes {
		all.Routes[operation] = r
	}
	return all
}
