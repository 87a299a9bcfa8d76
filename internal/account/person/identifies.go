package person

import (
	"regexp"
	"strings"
	"unicode/utf8"
)

// These match what shop systems write for all customers whom they do not know. They match whole
// names only: "微信用户8a3f" and "爱喝茶的兔小姐" are somebody's own.
var (
	chinesePlaceholder = wholeName(
		`\pL{0,6} ?(用[户戶]|[买買]家|客[户戶]|[顾顧]客|[会會][员員])`,
		`\p{Han}{0,4}(匿名|[游遊散]客|注销|註銷)\p{Han}{0,2}`,
		`\p{Han}{0,2}(先生|女士|小姐)`,
		`未知|保密|已?[隐隱]藏|[暂暫]?[无無]|(微信|默[认認]|未[设設]置)[昵暱][称稱]|小[红紅]薯`,
	)
	otherPlaceholder = wholeName(
		`(guest|anonymous|unknown|none|null|undefined|n/?a|no-?(reply|e?mail))(@.*)?`,
		`(wechat|weixin|guest|anonymous|deleted) ?(user|customer)|momo`,
		`[-0\pP]+|-1`,
	)
)

func wholeName(patterns ...string) *regexp.Regexp {
	return regexp.MustCompile(`^[(\[<【]?(` + strings.Join(patterns, "|") + `)[)\]>】]?$`)
}

// Identifies reports whether a name stands for one customer. Many people share a masked one, such as
// "张*三" or "138****8000", and a placeholder, such as "微信用户".
func Identifies(name string) bool {
	if name == "" || strings.ContainsAny(name, "*＊") {
		return false
	}
	name = strings.TrimSpace(Fold(name))
	// The patterns are slow and an import checks every row, so they run only where they can match.
	if strings.ContainsFunc(name, inChinesePattern) && chinesePlaceholder.MatchString(name) {
		return false
	}
	first, _ := utf8.DecodeRuneInString(name)
	local, _, _ := strings.Cut(name, "@")
	isNumbered := strings.ContainsAny(local, "23456789")
	return commonHan(first) || isNumbered || !otherPlaceholder.MatchString(name)
}

// inChinesePattern reports whether chinesePlaceholder spells out c. Each of its matches has such a character.
func inChinesePattern(c rune) bool {
	return commonHan(c) && strings.ContainsRune(chinesePlaceholder.String(), c)
}
