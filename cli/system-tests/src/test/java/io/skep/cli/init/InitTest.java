package io.skep.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.plans.fake.FakePace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that {@code skep init} generates topologies that {@code skep validate} accepts. */
class InitTest {

    @TempDir
    private Path directory;

    private SimulatedSkep skep = new SimulatedSkep(Path.of("."), new FakePace());

    @BeforeEach
    void setUp() {
        skep = new SimulatedSkep(directory, new FakePace());
    }

    private String readValidatedTopology() throws IOException {
        assertThat(skep.run("validate")).extracting(RunResult::exit).isEqualTo(0);
        assertThat(skep.run("fmt", "-check")).extracting(RunResult::exit).isEqualTo(0);
        return Files.readString(directory.resolve("topology.hcl"));
    }

    @Test
    void hosts_given_as_arguments_become_a_swarm() throws IOException {
        RunResult result =
                skep.run("init", "-key=~/.ssh/id", "ssh://ann@192.0.2.1:2222", "ann@192.0.2.2", "[2001:db8::3]:22");

        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.out())
                .contains("Wrote topology.hcl: 3 hosts, including 3 managers.")
                .contains("ssh-keyscan -p 2222 192.0.2.1 >> ~/.ssh/known_hosts")
                .contains("Then run: ");
        assertThat(readValidatedTopology()).startsWith("""
                host "host-192-0-2-1" {
                  driver "generic" {
                    address = "192.0.2.1"
                    user    = "ann"
                    key     = "~/.ssh/id"
                    port    = 2222
                  }
                  engine {}
                  swarm { role = "manager" }
                }
                """);
    }

    @Test
    void does_not_overwrite_an_existing_file() throws IOException {
        Files.writeString(directory.resolve("topology.hcl"), "swarm {}\n");

        RunResult result = skep.run("init", "192.0.2.1");

        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.err()).contains("File topology.hcl already exists");
        assertThat(directory.resolve("topology.hcl")).hasContent("swarm {}\n");
    }

    @Test
    void reads_hosts_from_a_vagrant_ssh_config() throws IOException {
        Files.writeString(directory.resolve("vagrant"), """
                Host alpha
                  HostName 127.0.0.1
                  User vagrant
                  Port 2222
                  UserKnownHostsFile /dev/null
                  StrictHostKeyChecking no
                  PasswordAuthentication no
                  IdentityFile "/home/me/my boxes/.vagrant/machines/alpha/virtualbox/private_key"
                  IdentitiesOnly yes
                  LogLevel FATAL

                Host beta
                  HostName 127.0.0.1
                  User vagrant
                  Port 2200
                  IdentityFile /home/me/.vagrant/machines/beta/virtualbox/private_key
                """);

        RunResult result = skep.run("init", "-vagrant=vagrant");

        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.out())
                .contains("2 hosts, including 1 manager", "ssh-keyscan -p 2222 127.0.0.1 >> known_hosts");
        assertThat(readValidatedTopology())
                .contains("host \"alpha\"", "port        = 2222", "known_hosts = \"known_hosts\"")
                .contains("key         = \"/home/me/my boxes/.vagrant/machines/alpha/virtualbox/private_key\"")
                .containsOnlyOnce("role = \"worker\"");
    }

    @Test
    void an_ini_inventory_is_read_with_groups_ranges_and_variables() throws IOException {
        Files.writeString(directory.resolve("hosts.ini"), """
                # ours
                gate.example.org:2200

                [web]
                web[01:03:2].example.org http_port=80
                web02.example.org ansible_host=10.0.1.1   ; no
                [db]
                db-[a:b] ansible_user="dba" # two
                [all:vars]
                ansible_user = ann
                [site:children]
                web
                db
                [site:vars]
                ansible_port=2222
                ansible_ssh_private_key_file='~/.ssh/site'
                ansible_become_password=hush
                [db:vars]
                ansible_port=2223
                """.replace("   ; no", ""));

        RunResult result = skep.run("init", "-ansible=hosts.ini", "-managers=1");

        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.out())
                .contains("6 hosts, including 1 manager")
                .contains("hosts.ini:5: http_port has no equivalent in skep and is ignored.")
                .contains("hosts.ini:17: ansible_become_password is a secret and is ignored. Set password or")
                .doesNotContain("hush");
        String text = readValidatedTopology();
        assertThat(text)
                .contains("host \"gate-example-org\"", "host \"web01-example-org\"", "host \"web03-example-org\"")
                .contains("host \"db-b\"");
        assertThat(hostBlock(text, "gate-example-org"))
                .contains("address = \"gate.example.org\"", "port    = 2200", "user    = \"ann\"")
                .doesNotContain("key");
        assertThat(hostBlock(text, "web02-example-org"))
                .contains("\"10.0.1.1\"", "\"ann\"", "2222", "\"~/.ssh/site\"", "worker");
        assertThat(hostBlock(text, "db-a")).contains("address = \"db-a\"", "\"dba\"", "2223");
    }

    @Test
    void a_yaml_inventory_is_read_with_groups_ranges_and_variables() throws IOException {
        Files.writeString(directory.resolve("hosts.yaml"), """
                all:
                  vars:
                    ansible_user: ann
                  hosts:
                    gate:
                      ansible_host: 192.0.2.1
                    here:
                      ansible_connection: local
                  children:
                    web:
                      hosts:
                        web[1:2]:
                      vars:
                        ansible_port: 2222
                        ansible_user: "{{ someone }}"
                """);

        RunResult result = skep.run("init", "-ansible=hosts.yaml");

        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.out())
                .contains("hosts.yaml:15: ansible_user is an Ansible template and is ignored.")
                .contains("The host here is the local machine");
        String text = readValidatedTopology();
        assertThat(hostBlock(text, "gate")).contains("\"192.0.2.1\"", "\"ann\"", "manager");
        assertThat(hostBlock(text, "web2")).contains("address = \"web2\"", "port    = 2222");
        assertThat(text).doesNotContain("\"here\"");
    }

    @Test
    void hosts_in_the_managers_group_become_managers() throws IOException {
        Files.writeString(directory.resolve("hosts"), "[workers]\nw[1:3]\n[eu]\nm1\n[managers:children]\neu\n");

        assertThat(skep.run("init", "-ansible=hosts").out()).contains("4 hosts, including 1 manager");
        assertThat(hostBlock(readValidatedTopology(), "m1")).contains("\"manager\"");
    }

    @Test
    void invalid_input_is_reported_with_its_line_and_nothing_is_written() throws IOException {
        Files.writeString(directory.resolve("hosts"), "[web\nweb1\n");
        assertThat(skep.run("init", "-ansible=hosts").err()).contains("hosts:1: invalid section header");
        Files.writeString(directory.resolve("hosts"), "[web]\nweb[3:1]\n");
        assertThat(skep.run("init", "-ansible=hosts").err()).contains("hosts:2: the range [3:1] is empty or too large");
        Files.writeString(directory.resolve("hosts"), "[web]\nweb1 port\n");
        assertThat(skep.run("init", "-ansible=hosts").err()).contains("hosts:2: \"port\" is not a variable assignment");
        Files.writeString(directory.resolve("hosts"), "[a:children]\nb\n[b:children]\na\n[a]\nx\n");
        assertThat(skep.run("init", "-ansible=hosts").err()).contains("contain each other in a cycle");
        assertThat(skep.run("init").err()).contains("No hosts were specified.");
        assertThat(skep.run("init", "-managers=2", "192.0.2.1").err())
                .contains("Cannot choose 2 managers from only 1 host.");
        assertThat(skep.run("init", "ssh://a b").err()).contains("is not a valid destination");
        assertThat(directory.resolve("topology.hcl")).doesNotExist();
    }

    private static String hostBlock(String text, String name) {
        int start = text.indexOf("host \"" + name + "\"");
        assertThat(start).as("host %s in%n%s", name, text).isNotNegative();
        return text.substring(start, text.indexOf("\n}\n", start));
    }
}
