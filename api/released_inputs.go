package api

import (
	"github.com/amends-ledger/amends/api/internal/ops"
	"github.com/amends-ledger/amends/api/internal/query"
	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/api/types"
)

// The inputs of routes, which no function of this package takes. Earlier releases exported them.
//
// Deprecated: use the request types of package types, or package client.
type (
	OfMerchant route.OfMerchant
	OfPayout   struct {
		OfMerchant
		Payout string `path:"payout" maxLength:"64"`
	}
	OfAgent struct {
		OfMerchant
		Agent string `path:"agent" maxLength:"128"`
	}
	OfOrder struct {
		OfMerchant
		Order string `path:"order" maxLength:"128"`
	}
	OfDispute struct {
		OfMerchant
		Fresh
		Dispute string `path:"dispute" maxLength:"128"`
	}
	OfExport struct {
		OfMerchant
		Export string `path:"export" maxLength:"64"`
	}
	OfJob     ops.OfJob
	OfPayment ops.OfPayment
	OfPerson  struct {
		OfMerchant
		Keyed
		Pseudonym string `path:"pseudonym" maxLength:"64"`
		Body      types.Reason
	}
	OfProjection struct {
		Keyed
		View string `path:"view" maxLength:"64"`
	}
	OfWebhook struct {
		OfMerchant
		Webhook string `path:"webhook" maxLength:"64"`
	}
	Keyed route.Keyed
	Fresh struct {
		MinPosition int64 `query:"min_position" minimum:"0"`
	}
	Paged struct {
		Fresh
		Limit  int    `query:"limit" minimum:"1" maximum:"1000" default:"50"`
		Cursor string `query:"cursor" maxLength:"2048"`
	}
	AsOf               query.AsOf
	During             query.During
	Days               query.Days
	ChangeInput[B any] struct {
		OfMerchant
		Keyed
		Body B
	}
	WhyInput struct {
		OfMerchant
		Keyed
		Body *types.Why
	}
	PageInput struct {
		OfMerchant
		Paged
	}
	OrdersInput struct {
		PageInput
		Order      string `query:"order_no" maxLength:"128"`
		Over       bool   `query:"over"`
		Suspicious bool   `query:"suspicious"`
	}
	UsesInput struct {
		PageInput
		Account string `query:"account" maxLength:"128"`
		Kind    string `query:"kind" enum:"day,month"`
		From    string `query:"from" maxLength:"10"`
		To      string `query:"to" maxLength:"10"`
		Month   string `query:"month" pattern:"^[0-9]{4}-[0-9]{2}$" maxLength:"7"`
		Day     string `query:"day" pattern:"^[0-9]{4}-[0-9]{2}-[0-9]{2}$" maxLength:"10"`
	}
	RecordFilter query.RecordFilter
	FeedFilter   query.FeedFilter
)
