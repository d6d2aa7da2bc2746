package send

import "testing"

// TestSign pins the signature: receivers are written against it.
func TestSign(t *testing.T) {
	const want = "v1=5b004453be83a053657f172ebe0e3835230360b0cf349c7e5ce2ee1aa0f5f3ac" // of openssl dgst -sha256 -hmac key
	if got := Sign("key", "1700000000", []byte(`{"schema":1}`)); got != want {
		t.Errorf("signature %s, want %s", got, want)
	}
}

// TestRobotError: an answer of 200 is a refusal only where a chat robot says so.
func TestRobotError(t *testing.T) {
	for _, c := range []struct {
		host, answer string
		want         int64
	}{
		{"oapi.dingtalk.com", `{"errcode":310000,"errmsg":"no keyword"}`, 310000},
		{"oapi.dingtalk.com", `{"errcode":310000,"errmsg":"no keyword","code":"BadKey"}`, 310000},
		{"qyapi.weixin.qq.com", `{"errcode":-1,"errmsg":"busy"}`, -1},
		{"qyapi.weixin.qq.com", `{"errcode":0,"errmsg":"ok"}`, 0},
		{"proxy.example", `{"errcode":93000,"errmsg":"invalid webhook url"}`, 93000},
		{"host", `{"errcode":200}`, 0},
		{"host", `{"errcode":200,"errmsg":"ok"}`, 0},
		{"host", `{"errcode":1}`, 0},
		{"host", `{"code":1}`, 0},
		{"open.feishu.cn", `{"code":19024,"msg":"x"}`, 19024},
		{"OPEN.FEISHU.CN.", `{"code":19024,"msg":"x"}`, 19024},
		{"open.feishu.cn", `{"code":0,"msg":"success"}`, 0},
		{"notfeishu.cn", `{"code":19024}`, 0},
		{"host", `[1]`, 0},
	} {
		if got := robotError(c.host, []byte(c.answer)); got != c.want {
			t.Errorf("%s %s: %d, want %d", c.host, c.answer, got, c.want)
		}
	}
}
