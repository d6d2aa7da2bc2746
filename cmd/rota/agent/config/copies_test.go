package config

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/scheduling/executor/objectstore"
)

func writeCredentials(t *testing.T, text string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "credentials")
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestFormsOfCredentials(t *testing.T) {
	for _, text := range []string{
		"[default]\naws_access_key_id = key\naws_secret_access_key = s3/cr+t=\nregion = eu\n",
		"\ufeff# comment\r\naws_access_key_id=key \r\naws_secret_access_key=s3/cr+t=",
		"export AWS_ACCESS_KEY_ID='key'\nAWS_SECRET_ACCESS_KEY=\"s3/cr+t=\"\n",
	} {
		var got objectstore.Settings
		if err := readCredentials(writeCredentials(t, text), &got); err != nil || got.AccessKey != "key" || got.SecretKey != "s3/cr+t=" {
			t.Errorf("%q: %q, %q, %v", text, got.AccessKey, got.SecretKey, err)
		}
	}
}

func TestBadOutputStore(t *testing.T) {
	const url, keys = "https://s3.example.com/bucket", "aws_access_key_id = key\naws_secret_access_key = hunter2\n"
	good := writeCredentials(t, keys)
	for want, block := range map[string]OutputStoreConfig{
		"no such file":         {URL: url, CredentialsFile: good + "x"},
		"not a regular file":   {URL: url, CredentialsFile: t.TempDir()},
		"must have the lines":  {URL: url, CredentialsFile: writeCredentials(t, "key:hunter2")},
		"only one profile":     {URL: url, CredentialsFile: writeCredentials(t, keys+keys)},
		"s3.REGION":            {URL: "s3://bucket", CredentialsFile: good},
		"without credentials":  {URL: "https://key:hunter2@s3.example.com/bucket", CredentialsFile: good},
		"the name of a bucket": {URL: "https://s3.example.com", CredentialsFile: good},
	} {
		_, err := (&Config{OutputStore: &block}).OpenOutputStore()
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "hunter2") {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}
