package shell

import (
	"cmp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/console/manual"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// HelpTopics say where the manual explains each screen. Screens are named by their templates.
// Both Chinese scripts share one page; a topic without it opens in English.
var HelpTopics = []struct{ screens, English, Chinese string }{
	{"account roles enrol factor", "console.md#log-in", "zh/guide.md#登录"},
	{"home search", "console.md#home-and-search", "zh/guide.md#首页与搜索"},
	{"setup", "start.md", "zh/start.md"},
	{"settings", "owner.md", "zh/guide.md"},
	{"service", "start.md#2-open-your-shop", "zh/guide.md#主账号开通服务"},
	{"team agent", "owner.md#add-or-remove-an-agent", "zh/guide.md#主账号添加客服并设置配额"},
	{"limits policies policy", "limits.md#the-shops-limits", "zh/guide.md#管理员限额收款方式和多家店铺"},
	{"marks", "reference/rules.md#marked-customers", "zh/guide.md#主账号标记客户"},
	{"pay", "agent.md#pay-a-customer", "zh/guide.md#客服给客户打款"},
	{"several batch", "agent.md#pay-many-customers-at-once", "zh/guide.md#客服批量打款"},
	{"todo", "console.md#to-do", "zh/guide.md#主账号审批"},
	{"orders order order_changes order_edit", "owner.md#correct-an-order", "zh/guide.md#上传和查询订单"},
	{"paid_elsewhere", "agent.md#paid-elsewhere", "zh/guide.md#登记其他赔付"},
	{"elsewhere_upload", "operating/history.md", "zh/history.md"},
	{"order_upload", "owner.md#upload-orders", "zh/guide.md#上传和查询订单"},
	{"records record attachment report exports export", "console.md#records-and-reports", "zh/guide.md#打款记录和状态"},
	{"cases case casedocument", "disputes.md", "zh/guide.md#主账号处理争议"},
	{"replay proof past findings", "audit.md", "zh/guide.md#审计员核查与结案"},
	{"wallet finance statement_upload", "books.md", "zh/books.md"},
	{"platform merchant queues people", "owner.md#run-the-platform", "zh/guide.md#管理员限额收款方式和多家店铺"},
	{"connections connect golive", "operating/live.md", "zh/live.md"},
	{"connect/rails", "operating/rails.md", "zh/rails.md"},
	{"connect/sms", "operating/sms.md", "zh/sms.md"},
	{"connect/backup", "operating/backup.md", "zh/backup.md"},
	{"connect/claims", "operating/claims.md", ""},
	{"connect/shops", "order-source.md", ""},
	{"tokens access", "operating/security.md", ""},
	{"health", "operating/monitor.md", ""},
	{"notifications connect/notices", "operating/notices.md", ""},
	{"webhooks webhook", "webhooks.md", "zh/quickstart.md#4-接收打款结果"},
	{"privacy", "operating/privacy.md", ""},
}

// subtopic is a view of a page that has several topics.
type subtopic interface{ HelpTopic() string }

// HelpAddress is the manual's page for this screen, or else the list of pages.
func (s *ScreenView) HelpAddress() string {
	name := s.Page
	if view, ok := s.Content.(subtopic); ok && !isNil(view) {
		name += "/" + view.HelpTopic()
	}
	english, chinese := "", "zh/"
	for _, topic := range HelpTopics {
		if slices.Contains(strings.Fields(topic.screens), name) {
			english, chinese = topic.English, topic.Chinese
		}
	}
	if s.Lang == explain.English {
		return manual.Root + english
	}
	return manual.Root + cmp.Or(chinese, english)
}
