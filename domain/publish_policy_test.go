package domain

import "testing"

func TestPublishIfAbsentReplacesNothing(t *testing.T) {
	platform, meta := NewMerchant(PlatformStream), Meta{Actor: Actor{Role: RolePlatform}}
	PolicyPublished{Name: "taken", Version: 1}.apply(platform, meta)
	for name, want := range map[string]int{"taken": 0, "free": 1} {
		events, _, err := Decide(platform, PublishPolicy{Name: name, Policy: DefaultPolicy("CNY"), IfAbsent: true}, meta, nil)
		if err != nil || len(events) != want {
			t.Errorf("%s: %d events, %v; want %d", name, len(events), err, want)
		}
	}
}
