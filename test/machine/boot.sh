# Makes the calling process, which has new namespaces, the systemd of a machine: $1 is its name, $2 a
# folder. The root is this machine's; what changes in it stays in memory.
set -eu
mount -t tmpfs tmpfs "$2"
mkdir "$2/upper" "$2/work" "$2/root"
mount -t overlay -o "lowerdir=/,upperdir=$2/upper,workdir=$2/work" overlay "$2/root"
cd "$2/root"

mount -t proc proc proc
mount -t sysfs sysfs sys
mount -t cgroup2 cgroup2 sys/fs/cgroup
mount -t tmpfs tmpfs run
mount -t tmpfs tmpfs tmp
mount -t tmpfs -o mode=755 tmpfs dev
for device in null zero full random urandom tty; do
  touch "dev/$device"
  mount --bind "/dev/$device" "dev/$device"
done
mkdir dev/pts dev/shm
mount -t devpts -o newinstance,ptmxmode=0666 devpts dev/pts
ln -s pts/ptmx dev/ptmx

hostname "$1"
echo "$1" >etc/hostname
echo "127.0.0.1 localhost $1" >etc/hosts
rm -rf etc/systemd/system/*.wants var/log/journal # none of this machine's services
rm -rf var/lib/apt/lists var/lib/man-db/auto-update # each would add seconds to the installation of a package
tr -d - <proc/sys/kernel/random/uuid >etc/machine-id # without one, systemd would enable them again
exec env -i container=test PATH=/usr/sbin:/usr/bin:/sbin:/bin \
  chroot . /lib/systemd/systemd --unit=multi-user.target --show-status=no
