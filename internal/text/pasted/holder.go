package pasted

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
)

const surnames = "王李张刘陈杨黄赵吴周徐孙马朱胡郭何林罗高郑梁谢宋唐许邓韩冯曹彭曾肖田董潘袁蔡蒋余于杜叶程魏苏吕丁任卢姚沈钟姜崔谭陆范汪廖石金韦贾夏付傅方邹熊白孟秦邱侯江尹薛闫段雷龙黎史陶贺毛郝顾龚邵万覃武钱戴严莫孔向常汤赖康易乔文庄洪施游詹柯萧温颜" +
	"牛樊葛邢齐伍庞倪聂章鲁岳翟殷申耿关兰焦俞左柳甘祝尚符舒阮纪梅童凌毕季裴霍涂苗盛曲翁冉骆蓝辛靳管柴蒙鲍喻祁蒲房滕屈饶牟艾尤穆卓古吉缪简项芦褚娄窦戚岑党宫费卜冷晏席卫柏宗瞿桂佟臧闵苟邬卞姬仇栾隋刁沙巫寇桑郎甄丛仲虞敖巩佘池苑迟邝匡鞠惠荆冀郁胥班栗燕楚鄢谌奚皮粟冼蔺盘厉伊仝郜阚狄屠朴廉祖漆晁邸芮" +
	"張劉陳楊黃趙吳孫馬羅鄭謝許鄧韓馮蔣葉蘇呂盧鍾譚陸韋賈鄒龍賀顧龔萬錢嚴湯賴喬莊蕭溫顏簡"

const (
	banks  = `工商|建[设設]|[农農][业業]|招商|交通|[邮郵]政[储儲]蓄|[邮郵][政储儲]|中信|光大|民生|浦[发發]|[兴興][业業]|平安|[广廣][发發]|[华華]夏`
	places = `北京|上海|天津|重庆|深圳|南京|武汉|成都|西安|长沙|合肥|济南|青岛|沈阳|石家庄|江苏|江西|浙江|广东|[广杭苏郑福温常徐]州`
)

var (
	// labels are what customers write around an account and its holder. Only known words are dropped,
	// because an unknown one may contain the name.
	labels = regexp.MustCompile(`(中[国國])?(` + banks + `|` + places + `|中[国國])[银銀]行(卡[号號]?|(` + places + `)[支分]行)?|` +
		`(我的)?([银銀]行|收款|支付[宝寶])?(卡[号號]|[账帐帳][号號户戶])[是为為]?|支付[宝寶]|([银銀]行|[储儲]蓄)卡|` +
		`(收款人|持卡人|[开開][户戶]人)?(姓名|名字)[是为為叫]?|我[叫是]|[开開]?[户戶]名[是为為]?|收款人|持卡人|[开開][户戶][人行]|` +
		`([电電][话話]|手[机機])[号號]?|` + amountLabels + `|[谢謝]{2}|[你您]好|好的|麻[烦煩][你您]?[了啦]?`)
	// extraWord can be part of a name, so it is dropped only where it stands alone.
	extraWord = regexp.MustCompile(`^([工建农農中招交]行|` + banks + `|(` + places + `)[省市]?|[亲親你您]|[多感][谢謝]|辛苦[了啦]|(` + places + `)市?\p{Han}{0,6}([支分]行|分理[处處]))$`)
	// chineseName needs a common surname, because most other words of its length are not names.
	chineseName  = regexp.MustCompile(`^([` + surnames + `]\p{Han}{1,2}|(欧阳|歐陽|司马|司馬|上官|诸葛|諸葛)\p{Han}{1,2})$`)
	notAName     = regexp.MustCompile(`^([马馬]上|方便|[余餘][额額]|周末|同上|本人|我|不|[没沒]有)|(先生|女士|小姐|老[师師板]|[吗嗎的收卡总總姐哥了吧啦哈呀啊哦呢亲親谢謝款州省市县縣区區行])$`)
	labelledName = regexp.MustCompile(`(?:(?:[户戶]名|姓名|名字|收款人|持卡人)(?: ?: ?| |[是为為叫])|我叫)([\pL·*]+)`)
	// anyName needs a label before it, and then no known surname. A fourth character may begin a place.
	anyName   = regexp.MustCompile(`^(\p{Han}{2,3}|\p{Han}+(·\p{Han}+)+)$`)
	latinName = regexp.MustCompile(`^, *(\p{Latin}[\p{Latin} .'’-]*)$`)
)

func looksLikeName(word string) bool {
	return chineseName.MatchString(word) && !notAName.MatchString(word)
}

// holderIn returns the name that a message labels as the holder, or else its only word that is not known to be
// something else.
func holderIn(rest string) string {
	if labelled := labelledName.FindAllStringSubmatch(rest, -1); len(labelled) == 1 {
		name, _, _ := strings.Cut(labels.ReplaceAllString(labelled[0][1], " "), " ") // the next label may follow without a space
		isOther := notAName.MatchString(name) || extraWord.MatchString(name)
		if looksLikeName(name) || anyName.MatchString(name) && !isOther {
			return name
		}
	}
	words := strings.FieldsFunc(labels.ReplaceAllString(rest, " "), func(c rune) bool {
		return !unicode.IsLetter(c) && !strings.ContainsRune("·*", c)
	})
	words = slices.DeleteFunc(words, extraWord.MatchString)
	if len(words) != 1 || !looksLikeName(words[0]) {
		return ""
	}
	return words[0]
}
