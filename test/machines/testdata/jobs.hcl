job "plain" {
  task "main" {
    driver  = "shell"
    command = "echo I am $(id -un); cat /proc/self/cgroup"
  }
}

job "long" {
  task "main" {
    command = "sleep"
    args    = ["4242"]
  }
}

job "within-memory" {
  task "main" {
    command = "dd"
    args    = ["if=/dev/zero", "of=/dev/null", "bs=4M", "count=1"]
    memory  = "24MiB"
  }
}

job "above-memory" {
  task "main" {
    command = "dd"
    args    = ["if=/dev/zero", "of=/dev/null", "bs=60M", "count=1"]
    memory  = "24MiB"
  }
}

job "child-above-memory" {
  task "main" {
    command = "sh"
    args    = ["-c", "dd if=/dev/zero of=/dev/null bs=60M count=1; true"]
    memory  = "24MiB"
  }
}

job "above-pids" {
  task "main" {
    driver  = "shell"
    command = "for i in 1 2 3 4 5 6 7 8; do sleep 60 & done"
    pids    = 4
  }
}

# The task computes until the kernel has throttled it ten times.
job "above-cpu" {
  task "main" {
    driver  = "shell"
    command = <<-EOT
      cd "/sys/fs/cgroup$(cut -d: -f3 /proc/self/cgroup)"
      until grep -E '^nr_throttled [0-9]{2}' cpu.stat; do :; done
      cat cpu.max
    EOT
    cpu     = 0.1
    timeout = "2m"
  }
}

job "other-user" {
  task "main" {
    driver  = "shell"
    command = "echo I am $(id -un) at $HOME"
    user    = "alice"
    memory  = "64MiB"
  }
}

job "isolated" {
  task "main" {
    driver    = "shell"
    command   = "echo init is $(cat /proc/1/comm); exec dd if=/dev/zero of=/dev/null bs=60M count=1"
    isolation = "pidns"
    memory    = "24MiB"
  }
}

job "hidden-daemon" {
  task "main" {
    driver  = "shell"
    command = "(env -i setsid sleep 4343 >/dev/null 2>&1 &); until pgrep -xf 'sleep 4343'; do :; done"
  }
}

job "leaves-mount" {
  workspace = true
  task "main" {
    driver  = "shell"
    command = "set -e; touch scratch; mkdir share; mount --bind /srv/share share"
    user    = "root"
  }
}
