/** What the virtual machine drivers share: cloud images, cloud-init seeds and forwarded ports. */
@NullMarked
package io.skep.drivers.vm;

import org.jspecify.annotations.NullMarked;
