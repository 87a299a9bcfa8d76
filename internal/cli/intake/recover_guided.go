package intake

import (
	"context"
	"slices"
	"time"

	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/restore/recovery"
)

// GuideRecovery is amends recover, one question at most, and amends recover --resume.
func (a *App) GuideRecovery(ctx context.Context) error {
	folder, err := a.HomeFolder()
	if err != nil {
		return err
	}
	h := datadir.Home(folder)
	err = a.Dial(ctx, call.Needs{Acts: true}, func(ctx context.Context, s *call.Session) error {
		return a.recoveryProblem(a.askAndResume(ctx, a.recovery(s, h, "", ""), shopZone(ctx, s)))
	})
	if err != nil {
		return err
	}
	return a.takeOver(ctx, h)
}

func (a *App) askAndResume(ctx context.Context, service *recovery.Service, zone *time.Location) error {
	first, err := service.Run(ctx, recovery.Request{Brief: true, KeepAccess: true})
	if err != nil || !first.Active { // a sandbox needs no recovery
		return err
	}
	since := first.Since.In(zone).Format("2006-01-02 15:04:05 -07:00")
	for _, what := range slices.Concat(first.Unresolved, first.Check) {
		a.Note("! %s", problem.OneLine(what))
	}
	request, err := a.askHowToResume(ctx, first, since)
	if err != nil {
		return err
	}
	last, err := service.Run(ctx, request)
	if err != nil {
		return err
	}
	last.Since = nil // the last line has it
	last.WithoutOrder += first.WithoutOrder
	last.Actions = append(first.Actions, last.Actions...)
	last.Unresolved, last.Check = notYetShown(last.Unresolved, first.Unresolved), notYetShown(last.Check, first.Check)
	if err := a.showRecovery(last, request); err != nil {
		return err
	}
	a.Note("%s", a.Words.Say("restore.repeat", "time", since))
	return nil
}

// askHowToResume does not ask about staff after a gap, which locks every login in any case.
func (a *App) askHowToResume(ctx context.Context, found *recovery.Report, since string) (recovery.Request, error) {
	request := recovery.Request{Brief: true, Resume: true, Force: len(found.Unresolved) > 0}
	if !found.Gap && !request.Force {
		left, err := a.AskYesNo(ctx, a.Words.Say("restore.ask.left", "time", since))
		request.KeepAccess = !left
		return request, err
	}
	resumes, err := a.AskYesNo(ctx, a.Words.Say("restore.ask.gap", "time", since))
	if err == nil && !resumes {
		err = &problem.Problem{Exit: problem.ExitRefused, Code: "NOT_RESUMED", Message: a.Words.Say("restore.later"), Try: a.Words.Say("restore.later.fix")}
	}
	return request, err
}

func notYetShown(all, shown []string) []string {
	return slices.DeleteFunc(all, func(line string) bool { return slices.Contains(shown, line) })
}

// shopZone is the first merchant's time zone, in which its staff see payouts, or else the machine's.
func shopZone(ctx context.Context, s *call.Session) *time.Location {
	for balance, err := range s.Client.Merchants(ctx, s.Importer().Fresh) {
		if err != nil {
			break
		}
		m, err := s.Client.Merchant(balance.Merchant).Get(ctx)
		if err != nil {
			break
		}
		if zone, err := time.LoadLocation(m.Profile.Zone); err == nil {
			return zone
		}
	}
	return time.Local
}
