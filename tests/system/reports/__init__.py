"""Reports, digests, scores, pilots and improvements."""
