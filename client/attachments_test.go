package client_test

import (
	"context"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
)

func attachments(ctx context.Context, t *testing.T, boss client.Merchant) {
	t.Helper()
	paid, err := boss.PayoutsPage(ctx, client.PayoutFilter{Statuses: []string{"PAID"}}, client.Page{})
	must(t, err)
	no := paid.Payouts[0].PayoutNo
	attached, err := boss.Attach(ctx, no, types.AttachmentUpload{Name: "聊天 100%.gif", CustomerVisible: true, Content: []byte("GIF89a")})
	must(t, err)
	file, err := boss.DownloadAttachment(ctx, no, attached.SHA256)
	must(t, err)
	equal(t, [3]string{file.Name, file.MediaType, string(file.Content)}, [3]string{"聊天 100%.gif", "image/gif", "GIF89a"})
	all, err := boss.Attachments(ctx, no)
	must(t, err)
	equal(t, len(all.Attachments), 1)
	equal(t, all.Attachments[0], attached)

	all, err = boss.FetchReceipt(ctx, no)
	must(t, err)
	file, err = boss.DownloadAttachment(ctx, no, all.Receipt.SHA256)
	must(t, err)
	equal(t, strings.Contains(string(file.Content), "SANDBOX RECEIPT"), true)
}
