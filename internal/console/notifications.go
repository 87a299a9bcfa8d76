package console

import (
	"cmp"

	"github.com/amends-ledger/amends/api/types"
)

// notificationsHandler lists the notification channels and tests them.
var notificationsHandler = handler{
	of: &notificationsPage, actions: []string{"test"},
	get: func(v *visit) (any, error) { return showNotifications(v, &notificationsView{}) },
	post: func(v *visit) (any, error) {
		result := &notificationsView{}
		tested, err := v.api.TestNotification(v.Context(), v.PostFormValue("channel"))
		if err == nil {
			result.Tested, result.Result = v.PostFormValue("channel"), tested
		}
		view, failed := showNotifications(v, result)
		return view, cmp.Or(err, failed)
	},
}

type notificationsView struct {
	Form     *form
	Channels []types.NotificationChannel
	Tested   string // name of the channel that Result is about
	Result   types.TestResult
}

func showNotifications(v *visit, view *notificationsView) (any, error) {
	all, err := v.api.NotificationChannels(v.Context())
	if err != nil {
		return nil, err
	}
	view.Form, view.Channels = v.newForm(), all.Channels
	return view, nil
}
