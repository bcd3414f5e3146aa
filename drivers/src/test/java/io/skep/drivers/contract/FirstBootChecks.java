package io.skep.drivers.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;

/** Checks what the first boot has left on a guest, which has the given name in its cloud. */
record FirstBootChecks(LabGuests guests, String name) {

    /** User data that copies itself to a file. */
    static final String SCRIPT = "#!/bin/sh\n# Grüße, 5 €, 蜂 🐝\ncat \"$0\" > /root/user-data\n";

    /** Writes the same file as the script, and sets keys that skep's own cloud-config sets too. */
    static final String CLOUD_CONFIG = """
            #cloud-config
            users: [{name: ada}]
            bootcmd: [touch /root/booted]
            write_files:
              - path: /root/user-data
                content: |
            """ + SCRIPT.indent(6);

    /** Asserts that the user data, which is {@link #SCRIPT} or {@link #CLOUD_CONFIG}, has taken effect. */
    void assertRan(String userData) {
        if (userData.equals(CLOUD_CONFIG)) {
            assertThat(guests.exec(name, "ls /home /root")).contains("ada", "booted");
        }
        assertThat(Base64.getMimeDecoder().decode(guests.exec(name, "base64 /root/user-data")))
                .isEqualTo(SCRIPT.getBytes(StandardCharsets.UTF_8));
    }

    /** Asserts that a container cannot impersonate its host with the key that cloud-init got from the cloud. */
    void assertHostKeyIsReplaced(Path project) {
        String firstKey = guests.firstBoot(name).replaceFirst("(?s).*ed25519_public: \"(ssh-ed25519 [^ \"]+).*", "$1");
        assertThat(firstKey).startsWith("ssh-ed25519 ");
        assertThat(guests.presentedKeys(name)).isNotEmpty().doesNotContain(firstKey);
        assertThat(guests.exec(name, "for key in /etc/ssh/*_key; do ssh-keygen -y -f $key; done"))
                .doesNotContain(firstKey);
        assertThat(project.resolve(".skep/known_hosts")).content().doesNotContain(firstKey);

        // cloud-init installs the first key again whenever it takes the host for a new instance.
        guests.exec(name, "cloud-init clean && cloud-init init --local && cloud-init init && systemctl restart ssh");
        assertThat(guests.exec(name, "cat /etc/ssh/ssh_host_ed25519_key.pub")).contains(firstKey);
        assertThat(guests.presentedKeys(name)).isNotEmpty().doesNotContain(firstKey);
    }
}
