package proc

// StartAt makes the output begin at an offset, because the bytes before it were dropped earlier. Call it before Write.
func (r *Recorder) StartAt(offset int64) {
	r.out.out.end, r.out.total, r.out.truncated = offset, offset, offset > 0
}

// End returns the offset at which the next text will be stored.
func (r *Recorder) End() int64 { return r.out.total }
