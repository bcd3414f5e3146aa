package io.skep.provision.engine.installer.binaries;

import io.skep.provision.engine.daemon.EngineFiles;

/**
 * The systemd units for an engine installed from static binaries, which ship without units. See systemd.service(5),
 * systemd.socket(5) and dockerd's {@code -H fd://} flag. The engine starts the bundled containerd itself, and its own
 * directory comes first on its PATH.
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
