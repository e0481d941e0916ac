#cloud-config
# Sets up an always-on node on a new Debian or Ubuntu server. This file has never been run.
#
# Replace the four words in capitals. The provider keeps this file, so use an invitation for one person that needs
# approval. The verification code appears in /var/log/cloud-init-output.log.
package_update: true
packages: [ca-certificates, curl, unattended-upgrades]
runcmd:
  - |
    set -e
    curl -fsSL -o /root/coop.deb PACKAGE_URL
    echo 'PACKAGE_SHA256  /root/coop.deb' | sha256sum -c
    apt-get install -y /root/coop.deb
    # The name may not lead here yet.
    for try in $(seq 24); do echo INVITATION_CODE | coop host DOMAIN_NAME && break; sleep 900; done
