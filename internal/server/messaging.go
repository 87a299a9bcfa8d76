package server

import (
	"context"
	"errors"
	"fmt"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/health/conditions"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// messaging implements api.Messaging. It reads the settings files on each call, so that new
// settings can be tested before the restart that applies them.
type messaging struct {
	node     *node.Node
	home     datadir.Home
	channels *conditions.Channels
}

func (m messaging) SMSProvider() types.SMSProvider {
	unapplied, _ := m.node.Settings.Unapplied() // ReadSender reports an invalid file below
	status := types.SMSProvider{Simulated: m.node.Live.Sandbox("").SMS, Test: m.lastSMSTest().State}
	for _, u := range unapplied {
		if u.Rail == nil {
			status.Trouble = u.What + ": " + u.Fix
		}
	}
	for _, missing := range m.node.Missing() {
		if missing.Rail == "" {
			status.Trouble = missing.Error()
		}
	}
	if c, err := connection.ReadSender(m.home.Texting()); err != nil {
		status.Trouble = err.Error()
	} else if c != nil {
		status.Kind = c.Kind
	} else if own := m.node.ProgramSender(); own != nil {
		status.Kind = own.Name()
	}
	return status
}

func (m messaging) TestSMS(ctx context.Context, phone string, lang explain.Lang) error {
	c, err := connection.ReadSender(m.home.Texting())
	if err != nil {
		return err
	}
	sender := m.node.ProgramSender()
	if c != nil {
		if sender, err = c.OpenSender(nil); err != nil {
			return err
		}
	}
	if sender == nil {
		return errors.New("no SMS provider is configured")
	}
	ctx, cancel := context.WithTimeout(ctx, testTimeout)
	defer cancel()
	test, err := sendTestSMS(ctx, m.home, sender, phone, lang)
	if err != nil {
		return errors.Join(err, m.forgetPassedSMSTest())
	}
	return test.save(m.node, m.home)
}

func (m messaging) Channels() (channels []types.NotificationChannel, err error) {
	all, err := connection.ReadNotices(m.home.Notices())
	for _, c := range all {
		o, err := c.OpenNotices(nil)
		channel := types.NotificationChannel{Name: c.Name, Kind: c.Kind, Topics: o.About, Merchants: c.Merchants, Closed: c.Closed}
		if err != nil {
			channel.Trouble = err.Error()
		}
		channels = append(channels, channel)
	}
	return channels, err
}

func (m messaging) TestChannel(ctx context.Context, name string) error {
	all, err := connection.ReadNotices(m.home.Notices())
	if err != nil {
		return err
	}
	c := settings.Find(all, name)
	if c == nil {
		return fmt.Errorf("notification channel %s was removed", name)
	}
	if err := c.SendTestNotice(ctx); err != nil {
		return err
	}
	m.channels.Works(name)
	return nil
}
