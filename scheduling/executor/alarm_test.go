package executor

import (
	"slices"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

func TestAnAlarmWakesThePoller(t *testing.T) {
	a := newAlarm()
	defer a.close()
	must(t, a.file.SetReadDeadline(time.Now().Add(time.Minute))) // fails unless the poller watches the file
	a.set(time.Hour)
	a.set(time.Millisecond)
	_, err := a.file.Read(make([]byte, 8))
	must(t, err)
}

func TestAnAlarmIsNotInherited(t *testing.T) {
	a := newAlarm()
	defer a.close()
	if flags, err := unix.FcntlInt(uintptr(a.fd), unix.F_GETFD, 0); err != nil || flags&unix.FD_CLOEXEC == 0 {
		t.Errorf("flags = %#x, %v; want FD_CLOEXEC", flags, err)
	}
}

// BenchmarkAlarm reports the median delay of a timer with and without an alarm. If the two are equal, the runtime no
// longer needs the alarm.
func BenchmarkAlarm(b *testing.B) {
	a := newAlarm()
	defer a.close()
	var with, without []time.Duration
	for i := 0; b.Loop(); i++ {
		d := time.Millisecond + time.Duration(i%10)*100*time.Microsecond
		with, without = append(with, timerDelay(a, d)), append(without, timerDelay(alarm{}, d))
	}
	for unit, delays := range map[string][]time.Duration{"µs-with": with, "µs-without": without} {
		slices.Sort(delays)
		b.ReportMetric(float64(delays[len(delays)/2].Microseconds()), unit)
	}
}

func timerDelay(a alarm, d time.Duration) time.Duration {
	due := time.Now().Add(d)
	a.set(d)
	<-time.After(time.Until(due))
	return time.Since(due)
}
