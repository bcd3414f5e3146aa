package io.skep.provision.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Evaluates every automated CIS control against a compliant and a non-compliant host. */
class CisBenchmarkTest {

    /**
     * The columns are: control number, probe output that passes, probe output that does not, and its expected status
     * (FAIL if omitted).
     */
    private static final String CASES = """
            1.1.1  | place root /d; apart                                   | place root /d
            1.1.2  | trusted                                                | trusted ann,bob                             | BY_HAND
            1.1.3  | place dockerd /x; rule -w /x -p rwxa -k docker         | place dockerd /x; rule -w /xy -k docker
            1.1.3  | place dockerd /x; rule -a always,exit -F path=/x -F perm=x | place dockerd /x; rule -a never,exit -F path=/x
            1.1.4  | file 711 root:root /run/containerd; rule -a always,exit -F dir=/run/ -F perm=wa | file 711 root:root /run/containerd
            1.1.5  | place root /d; rule -w /d/ -k docker                   | place root /d; rule -w /d/volumes
            1.1.6  | file 755 root:root /etc/docker; rule -w /etc/docker    | file 755 root:root /etc/docker
            1.1.7  | place docker.service /u; rule -w /u                    | place docker.service /u
            1.1.8  | file 660 root:root /run/containerd/containerd.sock; rule -w /run/containerd | file 660 root:root /run/containerd/containerd.sock
            1.1.9  | place docker.socket /u; rule -w /u                     | place docker.socket /u
            1.1.10 | file 644 root:root /etc/default/docker; rule -w /etc/default/docker | file 644 root:root /etc/default/docker
            1.1.11 | file 644 root:root /etc/docker/daemon.json; rule -w /etc/docker | file 644 root:root /etc/docker/daemon.json
            1.1.12 | file 644 root:root /etc/containerd/config.toml; rule -w /etc/containerd | file 644 root:root /etc/containerd/config.toml
            1.1.13 | file 644 root:root /etc/sysconfig/docker; rule -w /etc/sysconfig/docker | file 644 root:root /etc/sysconfig/docker
            1.1.14 | place containerd /x; rule -w /x                        | place containerd /x
            1.1.15 | place containerd-shim /x; rule -w /x                   | place containerd-shim /x
            1.1.16 | place containerd-shim-runc-v1 /x; rule -w /x           | place containerd-shim-runc-v1 /x
            1.1.17 | place containerd-shim-runc-v2 /x; rule -w /x           | place containerd-shim-runc-v2 /x
            1.1.18 | place runc /x; rule -w /x                              | place runc /x
            2.1    | info {'security':['name=rootless']}                    | info {'security':[]}                        | BY_HAND
            2.2    | daemon {'icc':false}                                   | daemon {'mtu':1400}
            2.2    | argument --icc=false                                   | argument --icc; argument -H
            2.3    |                                                        | argument --log-level; argument warn
            2.3    | daemon {'log-level':'info'}                            | daemon {'log-level':'info','debug':true}
            2.3    | argument -l; argument info                             | argument -D
            2.4    |                                                        | daemon {'iptables':false}
            2.5    | daemon {'insecure-registries':[]}                      | argument --insecure-registry=r:5000
            2.6    | info {'driver':'overlay2'}                             | info {'driver':'aufs'}
            2.7    | socket /run/docker.sock (Stream); socket 10.0.0.5:2376 (Stream); daemon {'tlsverify':true} | argument -H; argument tcp://0.0.0.0:2375
            2.7    | argument --host=0.0.0.0:2376; argument --tlsverify     | argument -H; argument :2375
            2.8    | daemon {'default-ulimits':{'nofile':{'Hard':1}}}       | daemon {'default-ulimits':{}}
            2.9    | info {'security':['name=userns']}                      | info {'security':['name=seccomp,profile=builtin']}
            2.10   |                                                        | daemon {'cgroup-parent':'/x'}
            2.11   | daemon {'storage-opts':['size=1G']}                    | daemon {'storage-opts':['dm.basesize=20G']}
            2.12   | daemon {'authorization-plugins':['opa']}               |
            2.13   | info {'logging':'syslog'}                              | info {'logging':'json-file'}
            2.13   | info {'logging':'fluentd'}                             | info {'logging':'journald'}                 | BY_HAND
            2.14   | daemon {'no-new-privileges':true}                      |
            2.15   | info {'restore':true}                                  | info {'restore':false}
            2.16   | daemon {'userland-proxy':false}                        |
            2.17   | info {'security':['name=seccomp,profile=builtin']}     | info {'security':['name=seccomp,profile=unconfined']}
            2.18   | info {'experimental':false}                            | info {'experimental':true}
            3.1    | place docker.service /u; file 644 root:root /u         | place docker.service /u; file 644 ann:root /u
            3.2    | place docker.service /u; file 640 root:root /u         | place docker.service /u; file 664 root:root /u
            3.3    | place docker.socket /u; file 644 root:root /u          | place docker.socket /u; file 644 root:ann /u
            3.4    | place docker.socket /u; file 644 root:root /u          | place docker.socket /u; file 755 root:root /u
            3.5    | file 755 root:root /etc/docker                         | file 755 root:docker /etc/docker
            3.6    | file 755 root:root /etc/docker                         | file 775 root:root /etc/docker
            3.7    | file 444 root:root /etc/docker/certs.d/r/ca.crt        | file 444 ann:ann /etc/docker/certs.d/r/ca.crt
            3.8    | file 444 root:root /etc/docker/certs.d/r/ca.crt        | file 644 root:root /etc/docker/certs.d/r/ca.crt
            3.9    | daemon {'tlscacert':'/c'}; file 444 root:root /c       | daemon {'tlscacert':'/c'}; file 444 ann:ann /c
            3.10   | daemon {'tlscacert':'/c'}; file 444 root:root /c       | daemon {'tlscacert':'/c'}; file 644 root:root /c
            3.11   | daemon {'tlscert':'/c'}; file 444 root:root /c         | daemon {'tlscert':'/c'}; file 444 ann:ann /c
            3.12   | daemon {'tlscert':'/c'}; file 400 root:root /c         | daemon {'tlscert':'/c'}; file 644 root:root /c
            3.13   | argument --tlskey=/c; file 400 root:root /c            | daemon {'tlskey':'/c'}; file 400 ann:ann /c
            3.14   | daemon {'tlskey':'/c'}; file 400 root:root /c          | daemon {'tlskey':'/c'}; file 600 root:root /c
            3.14   | daemon {'tlskey':'/c'}; file 400 root:root /c          | daemon {'tlskey':'/c'}                      | BY_HAND
            3.15   | file 660 root:docker /run/docker.sock                  | file 660 root:users /run/docker.sock
            3.16   | file 660 root:docker /run/docker.sock                  | file 666 root:docker /run/docker.sock
            3.17   | file 644 root:root /etc/docker/daemon.json             | file 644 ann:root /etc/docker/daemon.json
            3.18   | file 600 root:root /etc/docker/daemon.json             | file 646 root:root /etc/docker/daemon.json
            3.19   | file 644 root:root /etc/default/docker                 | file 644 ann:root /etc/default/docker
            3.20   | file 644 root:root /etc/default/docker                 | file 666 root:root /etc/default/docker
            3.21   | file 644 root:root /etc/sysconfig/docker               | file 666 root:root /etc/sysconfig/docker
            3.22   | file 644 root:root /etc/sysconfig/docker               | file 644 ann:root /etc/sysconfig/docker
            3.23   | file 660 root:root /run/containerd/containerd.sock     | file 660 root:ann /run/containerd/containerd.sock
            3.24   | file 660 root:root /run/containerd/containerd.sock     | file 666 root:root /run/containerd/containerd.sock
            4.1    | container {'user':'33:33'}                             | container {'user':'0:33'}
            5.1    | info {'swarm':'inactive'}                              | info {'swarm':'active'}                     | NOT_APPLICABLE
            5.2    | info {'security':['name=apparmor']}; container {'apparmor':'docker-default'} | info {'security':['name=apparmor']}; container {'apparmor':'unconfined'}
            5.3    | info {'security':['name=selinux']}; container {'host':{}} | info {'security':['name=selinux']}; container {'host':{'SecurityOpt':['label:disable']}}
            5.3    | info {'security':['name=selinux']}; container {'host':{}} | file 644 root:root /sys/fs/selinux/enforce; container {'host':{}}
            5.4    | container {'host':{'CapAdd':['chown']}}                | container {'host':{'CapAdd':null,'Privileged':true}}
            5.4    | container {'host':{'CapAdd':['CAP_CHOWN','KILL']}}     | container {'host':{'CapAdd':['NET_ADMIN']}}
            5.5    | container {'host':{'Privileged':false}}                | container {'host':{'Privileged':true}}
            5.6    | container {'mounts':[{'Source':'/etc/localtime','RW':false}]} | container {'mounts':[{'Source':'/etc/cron.d','RW':true}]}
            5.6    | container {'mounts':[{'Source':'/etcetera','RW':true}]} | container {'mounts':[{'Source':'/usr','RW':false}]}
            5.7    | container {'id':'abc'}; sshd def                       | container {'id':'abc'}; sshd abc
            5.8    | container {'ports':{'80/tcp':[{'HostIp':'::','HostPort':'8080'}],'81/tcp':null}} | container {'ports':{'80/tcp':[{'HostIp':'::','HostPort':'80'}]}}
            5.10   | container {'host':{'NetworkMode':'bridge'}}            | container {'host':{'NetworkMode':'host'}}
            5.10   | container {'networks':{'web':{}}}                      | container {'networks':{'host':{}}}
            5.11   | container {'host':{'Memory':1000}}                     | container {'host':{'Memory':0}}
            5.12   | container {'host':{'CpuShares':0,'NanoCpus':5}}        | container {'host':{'CpuShares':0,'NanoCpus':0}}
            5.12   | container {'host':{'CpuShares':512}}                   | container {'host':{'CpuShares':1024}}
            5.13   | container {'host':{'ReadonlyRootfs':true}}             | container {'host':{'ReadonlyRootfs':false}}
            5.14   | container {'ports':{'80/tcp':[{'HostIp':'10.0.0.5','HostPort':'80'}]}} | container {'ports':{'80/tcp':[{'HostIp':'0.0.0.0','HostPort':'80'}]}}
            5.15   | container {'host':{'RestartPolicy':{'Name':'on-failure','MaximumRetryCount':5}}} | container {'host':{'RestartPolicy':{'Name':'on-failure','MaximumRetryCount':0}}}
            5.15   | container {'host':{'RestartPolicy':{'Name':'no'}}}     | container {'host':{'RestartPolicy':{'Name':'always'}}}
            5.16   | container {'host':{'PidMode':''}}                      | container {'host':{'PidMode':'host'}}
            5.17   | container {'host':{'IpcMode':'private'}}               | container {'host':{'IpcMode':'host'}}
            5.18   | container {'host':{'Devices':null}}                    | container {'host':{'Devices':[{'PathOnHost':'/dev/sda'}]}}
            5.18   | container {'host':{'Devices':[]}}                      | container {'host':{'Devices':[],'Privileged':true}}
            5.20   | container {'mounts':[{'Propagation':'rprivate'}]}      | container {'mounts':[{'Propagation':'rshared'}]}
            5.21   | container {'host':{'UTSMode':''}}                      | container {'host':{'UTSMode':'host'}}
            5.22   | container {'host':{'SecurityOpt':['seccomp=/p.json']}} | container {'host':{'SecurityOpt':['seccomp=unconfined']}}
            5.22   | info {'security':['name=seccomp,profile=builtin']}; container {'host':{}} | info {'security':['name=seccomp,profile=builtin']}; container {'host':{'Privileged':true}}
            5.22   | container {'host':{'SecurityOpt':['seccomp={}']}}      | info {'security':['name=seccomp,profile=unconfined']}; container {'host':{}}
            5.25   | container {'host':{'CgroupParent':''}}                 | container {'host':{'CgroupParent':'/x'}}
            5.26   | container {'host':{'SecurityOpt':['no-new-privileges']}} | container {'host':{'SecurityOpt':['no-new-privileges:false']}}
            5.26   | container {'host':{}}; daemon {'no-new-privileges':true} | container {'host':{}}
            5.26   | container {'host':{'SecurityOpt':['no-new-privileges=true']}} | container {'host':{'SecurityOpt':['no-new-privileges=false']}}; daemon {'no-new-privileges':true}
            5.26   | container {'id':'a'}; daemon {'no-new-privileges':true}; free b | container {'id':'a'}; daemon {'no-new-privileges':true}; free a
            5.27   | container {'health':true}                              | container {'health':false}
            5.29   | container {'host':{'PidsLimit':100}}                   | container {'host':{'PidsLimit':null}}
            5.30   | container {'networks':{'web':{}}}                      | container {'networks':{'bridge':{}}}
            5.31   | container {'host':{'UsernsMode':''}}                   | container {'host':{'UsernsMode':'host'}}
            5.32   | container {'mounts':[{'Source':'/srv'}]}               | container {'mounts':[{'Source':'/var/run/docker.sock'}]}
            5.32   | container {'mounts':[]}                                | container {'mounts':[{'Source':'/run'}]}
            7.1    | info {'swarm':'active','manager':true,'managers':3}    | info {'swarm':'active','manager':true,'managers':4}
            7.2    | info {'swarm':'active','manager':true}; managers 10.0.0.5:2377 | info {'swarm':'active','manager':true}; managers *:2377
            7.3    | info {'swarm':'active','manager':true}; network {'name':'a','options':{'encrypted':''}} | info {'swarm':'active','manager':true}; network {'name':'a','options':{}}
            7.5    | info {'swarm':'active','manager':true,'cluster':{'Spec':{'EncryptionConfig':{'AutoLockManagers':true}}}} | info {'swarm':'active','manager':true,'cluster':{'Spec':{'EncryptionConfig':{}}}}
            """;

    record Case(String number, String passingOutput, String failingOutput, ControlStatus expectedStatus) {}

    static List<Case> cases() {
        return CASES.lines()
                .map(line ->
                        Arrays.stream(line.split("\\|", -1)).map(String::strip).toList())
                .map(columns -> new Case(
                        columns.get(0),
                        columns.get(1),
                        columns.get(2),
                        columns.size() == 4 ? ControlStatus.valueOf(columns.get(3)) : ControlStatus.FAIL))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void evaluates_a_control_for_compliant_and_non_compliant_hosts(Case testCase) {
        assertThat(status(testCase.number(), testCase.passingOutput())).isEqualTo(ControlStatus.PASS);
        assertThat(status(testCase.number(), testCase.failingOutput())).isEqualTo(testCase.expectedStatus());
    }

    @Test
    void all_other_controls_require_manual_review() {
        List<String> automated = cases().stream().map(Case::number).toList();

        assertThat(CisBenchmark.CONTROLS)
                .filteredOn(control -> !automated.contains(control.number()))
                .hasSize(25)
                .allMatch(control ->
                        status(control.number(), "info {'swarm':'active','manager':true}") == ControlStatus.BY_HAND);
        assertThat(CisBenchmark.CONTROLS)
                .extracting(CisControl::number)
                .doesNotHaveDuplicates()
                .hasSize(117);
    }

    @Test
    void skips_controls_that_do_not_apply_to_the_host() {
        AuditFacts emptyFacts = AuditFacts.parse("");

        assertThat(CisBenchmark.CONTROLS.stream()
                        .filter(control -> control.evaluator().apply(emptyFacts).status() == ControlStatus.FAIL)
                        .map(CisControl::number))
                .isEmpty();
        assertThat(status("2.15", "info {'swarm':'active','restore':false}")).isEqualTo(ControlStatus.NOT_APPLICABLE);
        assertThat(status("7.5", "info {'swarm':'active','manager':false}")).isEqualTo(ControlStatus.NOT_APPLICABLE);
        assertThat(status("2.7", "socket /run/docker.sock (Stream)")).isEqualTo(ControlStatus.NOT_APPLICABLE);
        assertThat(status("2.7", "argument -Hfd://; argument --metrics-addr=10.0.0.5:9323"))
                .isEqualTo(ControlStatus.NOT_APPLICABLE);
    }

    @Test
    void swarm_controls_require_manual_review_if_there_is_no_leader() {
        String leaderless = "info {'swarm':'active','manager':true,'managers':0,'trouble':'there is no leader'}";

        assertThat(List.of("7.1", "7.3", "7.5"))
                .allMatch(number -> status(number, leaderless) == ControlStatus.BY_HAND);
    }

    @Test
    void names_the_first_failing_containers_and_counts_the_rest() {
        String fiveContainers = Stream.of(1, 2, 3, 4, 5)
                .map(slot ->
                        "container {'name':'/web." + slot + ".abcdefghijklmnopqrstuvwxy','host':{'Privileged':true}}")
                .collect(Collectors.joining(";"));

        assertThat(control("5.5")
                        .evaluator()
                        .apply(AuditFixtures.facts(fiveContainers))
                        .reason())
                .isEqualTo("privileged: web.1, web.2, web.3 and 2 more");
        assertThat(ContainerInspection.of(Entries.of(Map.of(
                                "name", Values.text("/web.abcdefghijklmnopqrstuvwxy.abcdefghijklmnopqrstuvwxy"))))
                        .displayName())
                .isEqualTo("web");
    }

    private static ControlStatus status(String number, String lines) {
        return control(number).evaluator().apply(AuditFixtures.facts(lines)).status();
    }

    private static CisControl control(String number) {
        return CisBenchmark.CONTROLS.stream()
                .filter(control -> control.number().equals(number))
                .findFirst()
                .orElseThrow();
    }
}
