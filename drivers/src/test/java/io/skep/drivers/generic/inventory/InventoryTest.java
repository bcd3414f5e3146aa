package io.skep.drivers.generic.inventory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.failure.UserError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that skep reads the same hosts from an inventory that Ansible would connect to. */
class InventoryTest {

    @TempDir
    private Path directory;

    @Test
    void a_port_belongs_to_the_host_where_it_is_first_named() throws IOException {
        write("hosts", """
                one:2201
                two
                [::1]:2202
                2001:db8::22
                [a:b].example.org:2203 ansible_user='"bob"' motd="say \\"hi\\"" path=a\\ b
                [web]#comment
                one
                two:2204
                [web:vars]
                ansible_port=2200 # comment
                ansible_user="ann" # comment
                """);

        assertThat(hosts("hosts"))
                .containsExactly(
                        "ann@one:2201",
                        "ann@two:2200",
                        "@::1:2202",
                        "@2001:db8::22:22",
                        "bob@a.example.org:2203",
                        "bob@b.example.org:2203");
        assertThat(read("hosts").notes()).anyMatch(note -> note.startsWith("hosts:8: the port of two is ignored"));
    }

    @Test
    void yaml_is_recognized_without_an_extension_and_may_use_all_of_ansibles_syntax() throws IOException {
        Files.writeString(directory.resolve("production"), """
                # comment
                all:
                  vars:
                    backup: ${BACKUPS:-/srv}
                    script: !unsafe "%{ if }"
                    list: [1, {a: b}]
                  hosts:
                    one: &first {ansible_user: ann, ansible_port: 2201}
                    two: &second
                      ansible_port: 1
                      ansible_port: 2202
                    three:
                      <<: [*second, *first]
                    four:2204:
                      ansible_user: !vault |
                        $ANSIBLE_VAULT;1.1;AES256
                        3030
                  children:
                    single:
                      hosts: five
                """.replace("\n", "\r\n"), StandardCharsets.UTF_16);

        assertThat(hosts("production"))
                .containsExactly("ann@one:2201", "@two:2202", "ann@three:2202", "@four:2204", "@five:22");
    }

    @Test
    void a_directory_is_read_with_its_variable_files_and_ansible_cfg() throws IOException {
        write("ansible.cfg", "[defaults]\ninventory = site\nremote_user = fallback ; comment\nremote_port: 2200\n");
        write(
                "site/10-hosts",
                "plain\n[web]\none\ntwo ansible_port=2202\n[web:vars]\nansible_user=inline\nansible_port=1\n");
        write("site/more/20.yml", "db:\n  hosts:\n    three:\n");
        write("site/README.md", "Not an inventory\n");
        write("site/old.ini", "ignored\n");
        write("site/aws_ec2.yml", "plugin: amazon.aws.aws_ec2\n");
        write("site/group_vars/web/main.yml", "ansible_user: ann\nansible_port: 2201\n");
        write("site/group_vars/web/vault", "$ANSIBLE_VAULT;1.1;AES256\n3030\n");
        write("site/host_vars/three.yml", "ansible_host: 192.0.2.3\n");

        assertThat(hosts("site"))
                .containsExactly("fallback@plain:2200", "ann@one:2201", "ann@two:2202", "fallback@192.0.2.3:2200")
                .isEqualTo(hosts("ansible.cfg"));
        assertThat(String.join("\n", read("site").notes()))
                .contains(
                        "site/old.ini is not read",
                        "-i site/aws_ec2.yml --list",
                        "vault is encrypted",
                        "ansible.cfg is read");
    }

    @Test
    void deeper_groups_and_then_higher_priorities_take_precedence() throws IOException {
        write("hosts", """
                [a]
                one
                [b]
                one
                [c]
                one
                [top:children]
                c
                [a:vars]
                ansible_group_priority=5
                ansible_user=ann
                ansible_port=1
                [b:vars]
                ansible_user=bob
                [c:vars]
                ansible_port=2203
                """);

        assertThat(hosts("hosts")).containsExactly("ann@one:2203");
    }

    @Test
    void hosts_without_ssh_are_skipped() throws IOException {
        write("hosts", """
                win ansible_connection=winrm
                box ansible_connection=community.docker.docker
                win2 ansible_shell_type=powershell
                one ansible_connection=ansible.builtin.ssh
                """);

        assertThat(hosts("hosts")).containsExactly("@one:22");
    }

    @Test
    void oversized_and_circular_inventories_are_refused() throws IOException {
        for (Map.Entry<String, String> each : Map.of(
                        "a[1:9999]b[1:9999]c[1:9999]\n",
                        "at most 10000 hosts",
                        "one:70000\n",
                        "is not a valid port",
                        "all: " + "[".repeat(500),
                        "nested more than 200",
                        "all:\n  children:\n    a: &a\n      hosts: x\n      children:\n        b: *a\n",
                        "contain each other in a cycle",
                        "all:\n  hosts:\n  - one\n",
                        "hosts:2: expected a mapping")
                .entrySet()) {
            write("hosts", each.getKey());

            assertThatThrownBy(() -> hosts("hosts"))
                    .isInstanceOf(UserError.class)
                    .hasMessageContaining(each.getValue());
        }
    }

    private void write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, text);
    }

    private Inventory read(String name) {
        return new AnsibleInventoryReader(directory, Map.of("HOME", directory.toString())).read(name);
    }

    private List<String> hosts(String name) {
        return read(name).machines().stream()
                .map(machine -> machine.user().orElse("") + "@" + machine.address() + ":" + machine.port())
                .toList();
    }
}
