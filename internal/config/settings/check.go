package settings

import (
	"errors"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/network/limit"
)

// oneOf takes these values alone.
func oneOf(values ...string) func(string) error {
	return func(text string) error {
		if !slices.Contains(values, text) {
			return fmt.Errorf("invalid value %q; use one of: %s", text, strings.Join(values, ", "))
		}
		return nil
	}
}

func checkDuration(text string) error {
	d, err := time.ParseDuration(text)
	if err != nil || d < 0 {
		return fmt.Errorf("invalid duration %q; use a value such as 250ms, 30s or 5m", text)
	}
	return nil
}

// atLeast takes lengths of time from least on.
func atLeast(least time.Duration) func(string) error {
	return func(text string) error {
		if err := checkDuration(text); err != nil {
			return err
		}
		if d, _ := time.ParseDuration(text); d < least {
			return fmt.Errorf("%s is below the minimum of %v", text, least)
		}
		return nil
	}
}

func checkCount(text string) error {
	if n, err := strconv.Atoi(text); err != nil || n < 1 || n > maxCount {
		return fmt.Errorf("%q must be an integer from 1 to %d", text, maxCount)
	}
	return nil
}

// maxRetentionDays is a hundred years.
const maxRetentionDays = 36_500

func checkRetention(text string) error {
	if n, err := strconv.Atoi(text); err != nil || n < 0 || n > maxRetentionDays {
		return fmt.Errorf("%q must be a number of days from 1 to %d, or 0 for no limit", text, maxRetentionDays)
	}
	return nil
}

// maxCount bounds what waits or is worked on at once: each is a goroutine with its
// request, some 20 KB.
const maxCount = 1_000_000

func checkShare(text string) error {
	if f, err := strconv.ParseFloat(text, 64); err != nil || !(f >= 0 && f <= 1) {
		return fmt.Errorf("%q must be a number from 0 to 1", text)
	}
	return nil
}

func checkHostPort(text string) error {
	_, port, err := net.SplitHostPort(text)
	if err != nil {
		return fmt.Errorf("invalid address %q; use HOST:PORT", text)
	}
	if n, err := strconv.ParseUint(port, 10, 16); err != nil || n > 65535 {
		return fmt.Errorf("%q must have a port from 0 to 65535", text)
	}
	return nil
}

func checkEndpoint(text string) error {
	u, err := url.Parse(text)
	if err != nil || u.Host == "" || u.Scheme != "http" && u.Scheme != "https" {
		return errors.New("invalid URL; use a value such as http://127.0.0.1:4318")
	}
	if u.User != nil {
		return errors.New("the URL must not contain credentials; set them in OTEL_EXPORTER_OTLP_HEADERS")
	}
	return nil
}

// ParseRate reads a rate, such as "20/s burst 100", "30/m" or "none".
func ParseRate(text string) (r limit.Rate, err error) {
	if text == "none" {
		return r, nil
	}
	wrong := fmt.Errorf("invalid rate limit %q; use a value such as 20/s burst 100, 30/m or none", text)
	words := strings.Fields(text)
	if len(words) != 1 && (len(words) != 3 || words[1] != "burst") {
		return r, wrong
	}
	count, per, ok := strings.Cut(words[0], "/")
	if !ok {
		return r, wrong
	}
	if r.Count, err = strconv.Atoi(count); err != nil || r.Count < 1 || r.Count > maxCount {
		return r, wrong
	}
	if per != "" && (per[0] < '0' || per[0] > '9') { // "s" is one second
		per = "1" + per
	}
	if r.Per, err = time.ParseDuration(per); err != nil || r.Per < time.Millisecond || r.Per > 24*time.Hour {
		return r, wrong
	}
	r.Burst = r.Count
	if len(words) == 3 {
		if r.Burst, err = strconv.Atoi(words[2]); err != nil || r.Burst < 1 || r.Burst > maxCount {
			return r, wrong
		}
	}
	return r, nil
}

// RateText is a rate as parseRate reads it.
func RateText(r limit.Rate) string {
	if r.Count <= 0 {
		return "none"
	}
	per := strings.TrimSuffix(strings.TrimSuffix(r.Per.String(), "0s"), "0m")
	if len(per) > 1 && per[0] == '1' && (per[1] < '0' || per[1] > '9') {
		per = per[1:]
	}
	return fmt.Sprintf("%d/%s burst %d", r.Count, per, r.Burst)
}

// parses accepts what a parser accepts.
func parses[T any](parse func(string) (T, error)) func(string) error {
	return func(text string) error {
		_, err := parse(text)
		return err
	}
}
