package server

import (
	"errors"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/statementfile"
	"github.com/amends-ledger/amends/internal/restore/recovery"
	"github.com/amends-ledger/amends/internal/restore/rollback"
	"github.com/amends-ledger/amends/rails"
)

func startRecovery(w *watched) {
	w.restart(func() {
		log := valueOf(w.home.OpenLog(w.t.Context()))
		valueOf(rollback.StartRecovery(w.t.Context(), log, domain.StartRecovery{Since: w.now()}, w.now()))
		w.must(log.Close())
	})
}

// runRecovery is amends recover with a rail that offers no downloads.
func runRecovery(w *watched, request recovery.Request) {
	valueOf(recovery.New(recovery.Options{
		Ledger: w.api, Importer: statementfile.Session{Client: w.api}, Home: w.home, Now: w.now,
		Biller: func(string) (rails.Biller, error) { return nil, errors.ErrUnsupported },
	}).Run(w.t.Context(), request))
}

func forceRecovery(w *watched) {
	startRecovery(w)
	runRecovery(w, recovery.Request{Resume: true, Force: true})
}

func resetOwner(w *watched) {
	code := valueOf(w.api.ResetPassword(w.t.Context(), "mei")).Code
	anonymous := valueOf(client.New(w.service.Address, client.Options{}))
	valueOf(anonymous.AcceptInvitation(w.t.Context(), types.InvitationAccept{Code: code, Name: "mei", Password: adminPassword}))
}

var restoreLoginsCase = conditionCase{raise: forceRecovery, clear: resetOwner}

var restoreUncheckedCase = conditionCase{
	raise: func(w *watched) {
		forceRecovery(w)
		resetOwner(w)
	},
	clear: func(w *watched) { runRecovery(w, recovery.Request{Checked: true}) },
}

var restoreQuotasCase = conditionCase{
	raise: func(w *watched) {
		for agent, phone := range map[string]string{"amy": "13900139001", "ben": "13900139002"} {
			valueOf(w.m1.AddAgent(w.t.Context(), types.Operator{ID: agent, Phone: phone}, asOwner))
			valueOf(w.m1.SetQuota(w.t.Context(), agent, types.QuotaPut{PerPayout: new(yuan("20.00"))}, asOwner))
		}
		valueOf(w.m1.DisableQuota(w.t.Context(), "ben", asOwner)) // the owner's own decision is no task
		forceRecovery(w)
		resetOwner(w)
		valueOf(w.m1.ChangeQuota(w.t.Context(), "amy", types.QuotaPatch{DailyCount: new(5)}, asOwner)) // a sync decides nothing
	},
	clear: func(w *watched) { valueOf(w.m1.EnableQuota(w.t.Context(), "amy", asOwner)) },
}
