package attachment

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestWhoReadsProviderFiles(t *testing.T) {
	files := []domain.FileAttached{{Kind: domain.AttachmentStatementLine, Masked: true}, {Kind: domain.AttachmentStatementLine}, {Kind: domain.AttachmentReceipt}}
	reader := func(role domain.Role, all bool) Reader {
		return Reader{Actor: domain.Actor{Role: role}, AllMerchants: all}
	}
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

func TestSupervisorReadsOnlyARequestsUploads(t *testing.T) {
	amy, ben := domain.Actor{Role: domain.RoleAgent, ID: "amy"}, domain.Actor{Role: domain.RoleAgent, ID: "ben"}
	files := []domain.FileAttached{{Kind: domain.AttachmentUpload}, {Kind: domain.AttachmentUpload, Dispute: "P1-D1"}, {Kind: domain.AttachmentReceipt}}
	for supervisor, want := range map[bool][3]bool{true: {true, false, false}, false: {}} {
		for i, f := range files {
			if got := MayRead(Reader{Actor: ben, Supervisor: supervisor}, f, amy, amy); got != want[i] {
				t.Errorf("supervisor %t reads %+v: %t", supervisor, f, got)
			}
		}
	}
}
