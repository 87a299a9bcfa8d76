package attachment

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestWhoReadsProviderFiles(t *testing.T) {
	files := []domain.FileAttached{{Kind: domain.AttachmentStatementLine, Masked: true}, {Kind: domain.AttachmentStatementLine}, {Kind: domain.AttachmentReceipt}}
	reader := func(role domain.Role, all bool) Reader { return Reader{domain.Actor{Role: role}, all} }
	for r, want := range map[Reader][3]bool{
		reader(domain.RoleAgent, false):    {},
		reader(domain.RoleOwner, true):     {true, false, false},
		reader(domain.RoleFinance, false):  {true, false, false},
		reader(domain.RoleFinance, true):   {true, true, false},
		reader(domain.RolePlatform, false): {true, false, false},
		reader(domain.RolePlatform, true):  {true, true, true},
		reader(domain.RoleAuditor, false):  {true, true, true},
	} {
		for i, f := range files {
			if got := MayRead(r, f, domain.Actor{Role: domain.RoleProcessor}, r.Actor); got != want[i] {
				t.Errorf("%s (all merchants: %t) reads %+v: %t", r.Role, r.AllMerchants, f, got)
			}
		}
	}
}
