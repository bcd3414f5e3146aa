package io.skep.provision.ssh;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * Makes a channel's input honor the contract of {@link InputStream}: SSHJ's stream blocks even on a zero-length read.
 */
class ChannelInput extends FilterInputStream {

    ChannelInput(InputStream in) {
        super(in);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        return length == 0 ? 0 : super.read(bytes, offset, length);
    }
}
