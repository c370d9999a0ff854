#!/bin/bash
# Runs inside the system of system.sh: tarball, installation, upgrades, removal and purge.
set -eEuo pipefail
cd /packages
exec >>log 2>&1
trap 'echo "line $LINENO fails: $BASH_COMMAND"; tail apt.log; journalctl -n 30 -u parleyd' ERR
export DEBIAN_FRONTEND=noninteractive HOME=/root PARLEY_PASSWORD='correct horse'
config=/etc/parley/parley.toml

apt() { apt-get --yes --no-install-recommends "$@" >apt.log 2>&1; }
sudo() { "$@"; }
as_nobody() { HOME=/tmp/nobody setpriv --reuid nobody --regid nogroup --clear-groups "$@"; }
pid_of_node() { systemctl show --property MainPID --value parleyd; }
has_the_message() { parley --user bob --timeout 30 history --to ada | grep 'ada: hello'; }

upgrade_to() { # VERSION
  sed -i "s/^Version: .*/Version: $1/" /tmp/later/DEBIAN/control
  dpkg-deb -Znone --build /tmp/later /tmp/later.deb >/dev/null
  apt install /tmp/later.deb
}

echo '== The tarball needs neither root nor packages'
# shellcheck disable=SC2016  # That shell expands them.
as_nobody sh -ec 'mkdir ~; cd; tar xf /packages/*.tar.gz; PATH=$(echo ~/parley-*/bin):$PATH
  parleyd & timeout 30 sh -c "until parleyctl health --ready; do sleep 0.1; done"
  parley --user ada register; parley-swarm --users 4 --seconds 1 --rate 100; kill $!; wait $!'

echo '== Two people chat, by the manual'
SECONDS=0
eval "$(sed -n '/^sudo apt install/,/^```/p' install.md | head -n -1)"
has_the_message
echo "That took $SECONDS s"
grep -e 'newly installed' -e 'additional disk' -e 'chat is at' apt.log
dpkg-query --show --showformat '${Package}: ${Installed-Size} KiB; ${Depends}\n' 'parleyd*'

echo '== The programs bring their own libstdc++, and other programs keep that of Debian'
grep -m 1 /usr/lib/parleyd/libstdc++ "/proc/$(pid_of_node)/maps"
ldd /usr/bin/parley | grep /usr/lib/parleyd-clients/libstdc++
ldd /usr/bin/apt-get | grep 'libstdc++.*-linux-gnu/'
grep -l 'GCC RUNTIME LIBRARY EXCEPTION' /usr/share/doc/parleyd/licenses/gcc
grep -l 'GCC RUNTIME LIBRARY EXCEPTION' /usr/share/doc/parleyd-clients/licenses/gcc

echo '== The service is confined, and can still take port 443 and make backups'
[ "$(stat -c %U:%a /var/lib/parley)" = parley:700 ]
[ "$(stat -c %U "/proc/$(pid_of_node)")" = parley ]
systemctl is-enabled parleyd
systemd-analyze security --threshold=20 parleyd | tail -n 1
echo 'web-listen = "127.0.0.1:443"' >>$config
systemctl restart parleyd
systemctl reload parleyd
parleyctl health --http 127.0.0.1:443
install -d -o parley -m 700 /backups
parleyctl backup create /backups/parley

echo '== The file of release 0.1.0 is still read'
echo 'http-listen = "127.0.0.1:7799"' >/etc/parley.toml
systemctl restart parleyd
parleyctl health --http 127.0.0.1:7799
rm /etc/parley.toml

echo '== An upgrade restarts a node on its own, with its options and data'
dpkg-deb --raw-extract parleyd_*.deb /tmp/later
before=$(pid_of_node)
upgrade_to 98
[ "$(pid_of_node)" != "$before" ]
parleyctl health --http 127.0.0.1:443
has_the_message

echo '== An upgrade leaves a node of a cluster running'
printf '%064d\n' 7 >/etc/parley/cluster.key
printf '%s\n' 'cluster-key = "/etc/parley/cluster.key"' 'nodes = ["1=127.0.0.1:7713"]' >>$config
systemctl restart parleyd
before=$(pid_of_node)
upgrade_to 99
[ "$(pid_of_node)" = "$before" ]
grep 'one node after the other' apt.log

echo '== A removal stops the node and keeps the data'
apt remove parleyd
[ "$(pid_of_node)" = 0 ]
parley --version
apt install ./parleyd_*.deb
has_the_message

echo '== The package of the library brings all that a bot needs, except GCC 16'
apt install ./libparley-client-dev_*.deb
sed -n 's|^//   ||p' /usr/include/parley/tools/client/client.hpp >bot.cpp
# shellcheck disable=SC2046  # They are several words.
/opt/bin/g++ -std=c++23 bot.cpp -o bot $(pkg-config --cflags --libs parley-client)
parley --user bob listen --seconds 1
./bot &
parley --user bob listen --count 1 --seconds 30 | grep 'ada: hello'
kill $!

echo '== Without the compiler, the bot runs with the libraries of parleyd-clients'
umount /opt
LD_LIBRARY_PATH=/usr/lib/parleyd-clients ./bot &
parley --user bob listen --count 1 --seconds 30 | grep 'ada: hello'
kill $!

echo '== A purge keeps the data, unless the answer is yes'
apt purge parleyd
[ -d /var/lib/parley/rocksdb ]
rm -r /etc/parley /var/lib/parley
apt install ./parleyd_*.deb
[ -d /var/lib/parley/rocksdb ]
echo 'parleyd parleyd/purge-data boolean true' | debconf-set-selections
apt purge parleyd parleyd-clients libparley-client-dev
[ -z "$(find /etc /usr /var/lib -name '*parley*' | tee -a /dev/stderr)" ]
echo 'packages: passed'
