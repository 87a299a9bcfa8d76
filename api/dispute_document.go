package api

import (
	"bytes"
	"context"
	"encoding/json"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/internal/casefile"
	auditreport "github.com/amends-ledger/amends/audit/report"
)

// htmlDocument is an HTML page that can load and run nothing.
type htmlDocument struct {
	ContentType string `header:"Content-Type"`
	Policy      string `header:"Content-Security-Policy"`
	Body        []byte
}

func (s *Server) disputeDocumentRoute(tags []string) {
	register(s, huma.Operation{
		OperationID: "get-dispute-document", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/disputes/{dispute}/document",
		Summary: "Get a dispute's printable case file, or the customer's copy", Tags: tags, Errors: []int{http.StatusConflict},
		Description: "The language follows Accept-Language. The customer's copy has no staff, internal notes or replies, limits, balances or recoveries.",
		Responses: map[string]*huma.Response{"200": {
			Description: "A self-contained HTML page", Content: map[string]*huma.MediaType{"text/html": {Schema: &huma.Schema{Type: huma.TypeString}}},
		}},
	}, s.getDisputeDocument)
}

// getDisputeDocument reads through the other operations, so that it shows a role no more than they do.
func (s *Server) getDisputeDocument(ctx context.Context, c *call, in *struct {
	OfDispute
	ForCustomer bool `query:"for_customer" doc:"Return the customer's copy"`
},
) (*htmlDocument, error) {
	dispute, err := s.getDispute(ctx, c, &in.OfDispute)
	if err != nil {
		return nil, err
	}
	file, no := casefile.Case{DisputeCase: dispute.Body, MadeAt: s.o.Clock.Now()}, dispute.Body.PayoutNo
	replayed, err := s.replayPayout(ctx, c, &struct {
		OfPayout
		Fresh
	}{OfPayout: OfPayout{Payout: no}})
	if err != nil {
		return nil, err
	}
	if err := json.Unmarshal(replayed.Body.Story, &file.Story); err != nil {
		return nil, err
	}
	if s.o.Attachments != nil {
		attached, err := s.listAttachments(ctx, c, no)
		if err != nil {
			return nil, err
		}
		file.Files = attached.Body
	}
	var page bytes.Buffer
	err = casefile.Write(&page, &file, auditreport.Options{
		Lang: c.lang, Zone: s.zone(ctx, file.Merchant), Customer: replayed.Body.Customer, Phones: replayed.Body.Phones, ForCustomer: in.ForCustomer,
	})
	return &htmlDocument{"text/html; charset=utf-8", "default-src 'none'; style-src 'unsafe-inline'", page.Bytes()}, err
}
