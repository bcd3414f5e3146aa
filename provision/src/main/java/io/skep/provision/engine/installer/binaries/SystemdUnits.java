package io.skep.provision.engine.installer.binaries;

import io.skep.provision.engine.daemon.EngineFiles;

/**
 * The units of an engine whose programs come without any: see systemd.service(5), systemd.socket(5), and of dockerd the flag {@code -H fd://}. The
 * engine starts the containerd that stands beside it by itself, and finds all its programs in its own folder first.
 */
final class SystemdUnits {

    static final String SOCKET = """
            [Unit]
            Description=Socket of Docker Engine

            [Socket]
            ListenStream=/run/docker.sock
            SocketGroup=docker
            SocketMode=0660

            [Install]
            WantedBy=sockets.target
            """;

    static final String SERVICE = """
            [Unit]
            Description=Docker Engine
            Requires=docker.socket
            Wants=network-online.target
            After=network-online.target docker.socket firewalld.service

            [Service]
            Type=notify
            Environment=PATH=%1$s:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
            ExecStart=%1$s/dockerd -H fd://
            ExecReload=/bin/kill -s HUP $MAINPID
            TimeoutStartSec=0
            Restart=always
            RestartSec=2
            Delegate=yes
            KillMode=process
            LimitNOFILE=1048576
            LimitNPROC=infinity
            TasksMax=infinity
            OOMScoreAdjust=-500

            [Install]
            WantedBy=multi-user.target
            """.formatted(EngineFiles.STATIC_BINARIES);

    private SystemdUnits() {}
}
