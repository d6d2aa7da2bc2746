package signin

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/rota-scheduler/rota/transport/api"
)

// describe returns the sentence for an error's reason, or else for its code, or else the error's own message.
func (t *texts) describe(body api.ErrorBody) string {
	sentence := cmp.Or(t.Reasons[body.Reason], t.Reasons[body.Code])
	if sentence == "" {
		return body.Message
	}
	pairs := []string{"{message}", body.Message}
	for i, value := range body.Values {
		pairs = append(pairs, "{"+strconv.Itoa(i+1)+"}", value)
	}
	return strings.NewReplacer(pairs...).Replace(sentence)
}

// chineseReasons says why a sign-in has failed. {1} is the first value of the reason, and {message} the English message.
var chineseReasons = map[string]string{
	"token_revoked":        "令牌 {1} 已于 {2} 被吊销。请让管理员用“rota token create”另建一个。",
	"token_expired":        "令牌 {1} 已于 {2} 过期。请让管理员用“rota token create”另建一个。",
	"unknown_token":        "此集群无法识别该令牌。请确认令牌已完整复制、属于此集群，且未被吊销。",
	"join_token":           "令牌 {1} 只能用于工作节点加入集群。请使用运行者、查看者、操作员或管理员的令牌。",
	"call_token":           "令牌 {1} 只能调用一个作业。请使用运行者、查看者、操作员或管理员的令牌。",
	"no_sessions":          "登录要求集群已启用安全模式，且所有节点均已升级。请参阅“rota secure”和“rota nodes”。",
	"session_too_large":    "你的用户组授予的权限过多，会话无法容纳。请让管理员授予“*”或更少的命名空间。",
	"invalid_form":         "无法读取表单。请只输入令牌。",
	"incomplete_address":   "地址不完整。请完整复制“rota login”输出的地址。",
	"no_provider":          "此节点未配置单点登录。请使用令牌，或让管理员在 agent 的配置中添加 oidc 块。",
	"sign_in_expired":      "本次登录已过期，或是在其他浏览器或标签页中发起的。请重新登录。",
	"provider_unreachable": "无法访问身份提供方，或其响应无效，详情见 agent 的日志。请重试，或使用令牌。",
	"other_issuer":         "身份提供方的 issuer 与 oidc 块不符。管理员须按“rota doctor”的提示修改；在此之前请使用令牌。",
	"client_refused":       "身份提供方拒绝了此集群的客户端凭据。管理员须检查 client_id 和 client_secret_file；在此之前请使用令牌。",
	"no_name_claim":        "身份提供方未发送声明 {1}。管理员须在 scopes 中添加相应的范围，或修改 username_claim。",
	"invalid_name_claim":   "声明 {1} 过长或含有不可打印的字符。管理员须修改它，或修改 username_claim。",
	"unverified_address":   "身份提供方尚未验证 {1} 的邮箱地址。请在提供方处验证，或联系管理员。",
	"no_groups":            "身份提供方未发送 {1} 的用户组。请让管理员检查 scopes 和 groups_claim。（{message}）",
	"no_role":              "{1} 所在的用户组在此集群中均没有角色。请向管理员申请权限。",
	"unknown_scope":        "身份提供方拒绝了登录（{1}）。管理员须从 oidc 块的 scopes 中删除提供方不支持的范围，例如“groups”。",
	"provider_refused":     "身份提供方拒绝了登录（{1}）。请重试，或联系管理员。",

	api.CodeNoLeader:    "集群当前没有主节点。请稍后重试。",
	api.CodeUnreachable: "此节点暂时无法处理登录。请稍后重试，或使用其他节点。",
	api.CodeTimeout:     "登录超时。请重试。",
	api.CodeBusy:        "此节点繁忙。请稍后重试，或使用其他节点。",
}
