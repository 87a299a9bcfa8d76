package admin

import (
	"cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// notificationsHandler lists the notification channels and tests them.
var notificationsHandler = shell.Handler{
	Of: &shell.NotificationsPage, Actions: []string{"test"},
	Get: func(v *shell.Visit) (any, error) { return showNotifications(v, &notificationsView{}) },
	Post: func(v *shell.Visit) (any, error) {
		result := &notificationsView{}
		tested, err := v.API.TestNotification(v.Context(), v.PostFormValue("channel"))
		if err == nil {
			result.Tested, result.Result = v.PostFormValue("channel"), tested
		}
		view, failed := showNotifications(v, result)
		return view, cmp.Or(err, failed)
	},
}

type notificationsView struct {
	Form     *display.Form
	Channels []types.NotificationChannel
	Tested   string // name of the channel that Result is about
	Result   types.TestResult
}

func showNotifications(v *shell.Visit, view *notificationsView) (any, error) {
	all, err := v.API.NotificationChannels(v.Context())
	if err != nil {
		return nil, err
	}
	view.Form, view.Channels = v.NewForm(), all.Channels
	return view, nil
}
