package alipay

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/smartwalle/alipay/v3"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/internal/provider"
)

// scenes are Alipay's transfer scenes and the fields that each requires in its report. The names
// are from AlipayFundTransUniTransferModel in alipay-sdk-php-all; the fields are those on which
// public integrations agree, and they do not agree on 保险理赔.
var scenes = map[string][]string{
	"企业退款":    {"退款原因"},
	"现金营销":    {"活动名称", "奖励说明"},
	"佣金报酬":    {"佣金报酬说明"},
	"业务结算":    {"结算款项名称"},
	"二手回收":    {"回收商品名称"},
	"公益补助":    {"公益活动名称"},
	"行政补贴和退款": {"补贴/退款类型"},
	"保险理赔":    nil,
}

// orderSettings are the options that go into an order. They are stored in events, so the JSON
// names and the way that an order is built from them never change.
type orderSettings struct {
	Title  string   `json:"title"`
	Scene  string   `json:"scene,omitempty"`
	Report []Report `json:"report,omitempty"`
	// Fields are the report's fields where Report is empty. Each gets the payout's reason.
	Fields []string `json:"fields,omitempty"`
}

func (o *Options) orderSettings() orderSettings {
	return orderSettings{Title: o.Title, Scene: o.Scene, Report: o.Report}
}

// OrderSettings implements rails.Configured.
func (r *Rail) OrderSettings() string {
	s := r.o.orderSettings()
	// The default is applied here so that it does not change the order of a payout without recorded
	// settings.
	if len(s.Report) == 0 {
		s.Fields = scenes[s.Scene]
	}
	return provider.EncodeSettings(s)
}

// CheckSettings reports a setting for which Alipay would reject every order. It calls nobody. New
// accepts such settings, because a rail must still be able to finish its earlier payouts.
func (r *Rail) CheckSettings() error {
	required, known := scenes[r.o.Scene]
	var types []string
	for _, field := range r.o.Report {
		types = append(types, field.Type)
	}
	switch {
	case r.o.AppCert != "" && !ours(r.o.Key, r.o.AppCert):
		return errors.New("app_cert does not belong to key: download the certificate that Alipay issued for this private key")
	case r.o.Scene == "" && len(types) > 0:
		return errors.New("report needs a scene, such as scene=企业退款")
	case r.o.Scene != "" && !known:
		return fmt.Errorf("scene %s is not one of Alipay's: %s", r.o.Scene, strings.Join(slices.Sorted(maps.Keys(scenes)), ", "))
	case known && required == nil && len(types) == 0:
		return fmt.Errorf("report is missing: scene %s has no default", r.o.Scene)
	case required != nil && len(types) > 0 && !provider.SameFields(types, required):
		return fmt.Errorf("report: scene %s requires exactly %s", r.o.Scene, strings.Join(required, " and "))
	case r.OrderSettings() == "":
		return fmt.Errorf("the settings of an order exceed %d bytes: shorten title or report", domain.MaxSettingsBytes)
	}
	return nil
}

// SettingsWarnings lists settings with which Alipay refuses the transfers of many accounts.
func (r *Rail) SettingsWarnings() (all []string) {
	if r.o.PublicKey != "" {
		all = append(all, "public_key: transfers are likely to be refused. "+needsCerts)
	}
	if r.o.Scene == "" {
		all = append(all, "scene is not set, and Alipay requires one of merchants who joined in 2026 or later: declare 企业退款 in its console and set scene=企业退款")
	}
	return all
}

// order builds the request for p.
func (r *Rail) order(p rails.Payment) (*alipay.Payload, error) {
	s, err := provider.DecodeSettings(p, r.o.orderSettings())
	if err != nil {
		return nil, err
	}
	id, kind := identity(p.Account.ID)
	payee := map[string]string{"identity": id, "identity_type": kind}
	if p.Account.Name != "" {
		payee["name"] = p.Account.Name
	}
	title := cmp.Or(p.Note, s.Title)
	order := alipay.NewPayload("alipay.fund.trans.uni.transfer").
		AddBizField("out_biz_no", p.Reference).AddBizField("trans_amount", p.Money.Amount()).
		AddBizField("product_code", product).AddBizField("biz_scene", scene).
		AddBizField("order_title", title).AddBizField("payee_info", payee)
	if s.Scene != "" {
		for _, field := range s.Fields {
			s.Report = append(s.Report, Report{field, cmp.Or(p.Reason, title)})
		}
		order.AddBizField("transfer_scene_name", s.Scene).AddBizField("transfer_scene_report_infos", s.Report)
	}
	return order, nil
}

// Describe implements rails.Describer. Alipay reports only the payee, by user ID or open ID, so
// there is nothing to compare for a payee who was named by phone number or email address.
func (r *Rail) Describe(p rails.Payment) rails.Record {
	switch id, kind := identity(p.Account.ID); kind {
	case userID:
		return rails.Record{Account: id}
	case openID:
		return rails.Record{OpenID: id}
	}
	return rails.Record{}
}
