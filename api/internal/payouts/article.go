package payouts

import (
	"context"
	"slices"

	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/format/article"
)

// tagArticle notes which of the stored order's articles a payout is for.
func (s *Handlers) tagArticle(ctx context.Context, c *route.Call, name string, terms *domain.PayoutTerms) error {
	name = article.Name(name)
	if name == "" {
		return nil
	}
	terms.Article = article.Tag(terms.OrderNo, name)
	orderNo := terms.OrderNo
	if terms.Order != nil { // the payout may be numbered by one of its parts
		orderNo = terms.Order.ID
	}
	item, err := s.Reports.StoredItem(ctx, c.Merchant, orderNo)
	if err == nil && c.Veto == nil && !slices.Contains(article.Split(item), name) { // a retry still gets its first answer
		c.Veto = route.BadRequest("body.article", "the stored order has no such article; use one of its articles, or omit the field")
	}
	return err
}
