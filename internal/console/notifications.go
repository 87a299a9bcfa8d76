package console

import (
	"cmp"

	"github.com/amends-ledger/amends/api/types"
)

// notificationsHandler lists the notification channels and tests them.
var notificationsHandler = Handler{
	Of: &NotificationsPage, Actions: []string{"test"},
	Get: func(v *Visit) (any, error) { return showNotifications(v, &notificationsView{}) },
	Post: func(v *Visit) (any, error) {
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
	Form     *Form
	Channels []types.NotificationChannel
	Tested   string // name of the channel that Result is about
	Result   types.TestResult
}

func showNotifications(v *Visit, view *notificationsView) (any, error) {
	all, err := v.API.NotificationChannels(v.Context())
	if err != nil {
		return nil, err
	}
	view.Form, view.Channels = v.NewForm(), all.Channels
	return view, nil
}
