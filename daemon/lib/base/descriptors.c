#include "base/descriptors.h"

#include <sys/eventfd.h>
#include <unistd.h>

static int descriptor_new(void)
{
        return eventfd(0, EFD_CLOEXEC);
}

bool descriptors_left(void)
{
        int descriptor = descriptor_new();
        if (descriptor >= 0)
                (void)close(descriptor);
        return descriptor >= 0;
}

bool reserve_fill(Reserve *reserve)
{
        while (reserve->count < RESERVE_MAX) {
                int descriptor = descriptor_new();
                if (descriptor < 0)
                        return false;
                reserve->descriptors[reserve->count++] = descriptor;
        }
        return true;
}

void reserve_open(Reserve *reserve)
{
        while (reserve->count > 0)
                (void)close(reserve->descriptors[--reserve->count]);
}
