package domain

import (
	"strings"
	"testing"
)

func TestEditingADisabledQuota(t *testing.T) {
	w := newChainWorld(t, Policy{})
	amy := func() *Account { return w.m.Agents["amy"] }
	do := func(c Command, want string) {
		t.Helper()
		var names []string
		for _, e := range w.do(c, byOwner) {
			names = append(names, TypeName(e))
		}
		expect(t, "events", strings.Join(names, " "), want)
	}
	set, keep := SetQuota{Agent: "amy", DailyCount: 3}, SetQuota{Agent: "amy", DailyCount: 2, KeepDisabled: true}
	disable, remove := DisableQuota{Agent: "amy"}, RemoveQuota{Agent: "amy"}
	do(keep, "QuotaSet")
	do(disable, "QuotaDisabled")
	do(keep, "QuotaSet QuotaDisabled")
	expect(t, "quota", *amy().Quota, Quota{DailyCount: 2})
	do(set, "QuotaSet QuotaEnabled")

	w.do(GrantPermissions{Agent: "amy", Permissions: []string{PermissionView, PermissionApprove}}, byOwner)
	do(remove, "QuotaRemoved")
	for _, want := range []string{"PermissionsGranted QuotaRemoved", "QuotaRemoved"} {
		do(keep, "QuotaSet")
		do(disable, "QuotaDisabled")
		do(remove, want)
		expect(t, "permissions", strings.Join(amy().Permissions, " "), PermissionView)
	}
}

func TestKeepingADisabledQuotaIsPartOfTheCommandOnly(t *testing.T) {
	keep := SetQuota{Agent: "amy", DailyCount: 2, KeepDisabled: true}
	expect(t, "event", newChainWorld(t, Policy{}).do(keep, byOwner)[0], Event(QuotaSet{Agent: "amy", DailyCount: 2}))
	kept, _ := AppendSaid(nil, keep, "")
	enabled, _ := AppendSaid(nil, SetQuota{Agent: "amy", DailyCount: 2}, "")
	expect(t, "one repeats the other", string(kept) == string(enabled), false)
}
